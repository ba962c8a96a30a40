# What the user's program may use (docs/reference/services.md). A deployment's roost-access.list is checked against this board
# before the switch, and becomes the drop-in roost-access.conf beside it.
#
# The member's units link to that drop-in through `current`, and systemd ignores a dangling link. So grants switch and
# roll back with the one link, even under a guard that knows nothing of them.
# shellcheck shell=sh disable=SC2154 # Variables of `slots`.

ACCESS_LIST=etc/roost-access.list
ACCESS_CONF=etc/roost-access.conf
# Sorts before the override.conf of `systemctl edit`.
ACCESS_LINK=10-roost-access.conf
ACCESS_UNITS='roost-robot.service roost-pad.service'
# Keep these two lists equal to those in firmware/body/allow.ts.
PROTECTED_FOLDERS='/bin /boot /dev /etc /lib /opt/roost /proc /run/roost /run/systemd /sbin /sys/fs /sys/kernel /usr /var/lib/dpkg /var/lib/roost /var/lib/roost-data /var/spool'
PRIVILEGED_GROUPS='disk docker kmem lxd root shadow sudo wheel'
HIDDEN_FOLDERS='/home /root /run/user /tmp /var/tmp'
SYSTEM_PATH='/usr/local/sbin /usr/local/bin /usr/sbin /usr/bin /sbin /bin'

# Writes the drop-in of the unfinished deployment $1, or refuses the deployment.
prepare_access() {
  access_home=$1
  directives=''
  granted_groups=''
  rm -rf "${access_home:?}/$ACCESS_CONF"
  if [ -f "$access_home/$ACCESS_LIST" ]; then
    # Groups come first, because the other checks depend on them.
    for_each_access grant_group
    for_each_access grant
  fi
  # `systemctl cat` complains about a dangling link.
  [ -n "$directives" ] || [ -L "$UNITS/roost-robot.service.d/$ACCESS_LINK" ] || return 0
  printf '%s\n[Service]\n%s' '# Generated from the swarm file. To add custom settings, use systemctl edit.' "$directives" \
    >"$access_home/$ACCESS_CONF" || refuse_deployment 'the disk is full'
  link_access
}

for_each_access() {
  while IFS= read -r access_line; do
    "$1" "${access_line%% *}" "${access_line#* }" </dev/null
  done <"$access_home/$ACCESS_LIST"
}

link_access() {
  for access_unit in $ACCESS_UNITS; do
    mkdir -p "$UNITS/$access_unit.d"
    link_own "$UNITS/$access_unit.d/$ACCESS_LINK" "/opt/roost/current/$ACCESS_CONF"
  done
  sync "$UNITS"
}

# After `remove`, the deployments that were kept need their links again.
restore_access() {
  if [ -f "$CURRENT/$ACCESS_CONF" ] || [ -f "$PREVIOUS/$ACCESS_CONF" ]; then link_access; fi
}

unlink_access() {
  for access_unit in $ACCESS_UNITS; do
    unlink_own "$UNITS/$access_unit.d/$ACCESS_LINK"
    rmdir "$UNITS/$access_unit.d" 2>/dev/null || true
  done
}

# How deployment $1 reaches the user's program: program or socket. Empty if it has none.
# A stored list may say own, which runs as program.
program_kind() {
  [ ! -f "$DEPLOYMENTS/$1/$ACCESS_LIST" ] || sed -n 's/^body //p' "$DEPLOYMENTS/$1/$ACCESS_LIST"
}

add_directive() {
  directives="$directives$1
"
}

# Refuses the line $1 $2 unless its value matches the pattern $3.
require_form() {
  printf '%s\n' "$2" | grep -Eaqx -e "$3" || refuse_deployment "roost-access.list has an invalid line: $(plain "$1 $2")"
}

grant_group() {
  case $1 in group | optional-group | socket-group) ;; *) return 0 ;; esac
  require_form "$1" "$2" '[A-Za-z_][A-Za-z0-9_.-]{0,31}'
  gid=$(getent group "$2" | cut -d : -f 3)
  if [ -z "$gid" ]; then
    [ "$1" != optional-group ] || return 0
    refuse_deployment "group $2 does not exist on this board; correct the swarm file, or run: sudo groupadd --system $2"
  fi
  for privileged in $PRIVILEGED_GROUPS; do
    [ "$gid" != "$(getent group "$privileged" | cut -d : -f 3)" ] ||
      refuse_deployment "group $2 is not allowed because it gives full control of the board; create a separate group"
  done
  granted_groups="$granted_groups,$gid"
  add_directive "SupplementaryGroups=$2"
}

grant() {
  case $1 in
    group | optional-group) ;;
    # The member hands its socket to the group.
    socket-group) add_directive 'SystemCallFilter=@chown' ;;
    body)
      # Without capabilities, these calls can only lower a priority or pick a core.
      [ "$2" = socket ] || add_directive 'SystemCallFilter=setpriority ioprio_set sched_setaffinity sched_setscheduler sched_setattr'
      ;;
    class)
      require_form "$1" "$2" '[0-9]{2,3}|\*?[a-z][a-z0-9_]*\*?'
      add_directive "DeviceAllow=char-$2 rw"
      ;;
    family)
      require_form "$1" "$2" 'AF_(BLUETOOTH|CAN|NETLINK)'
      add_directive "RestrictAddressFamilies=$2"
      ;;
    device) grant_device "$2" ;;
    folder) grant_folder "$2" ;;
    socket) place_socket "$2" ;;
    command) has_custom_sandbox || check_command "$2" ;;
    script) has_custom_sandbox || check_program_file "$2" -r ;;
    *) refuse_deployment "roost-access.list has an invalid line: $(plain "$1 $2")" ;;
  esac
}

grant_device() {
  require_form device "$1" '/dev(/[A-Za-z0-9_:+@-][A-Za-z0-9_.:+@-]*)+'
  [ -e "$ROOT$1" ] || refuse_deployment "device $1 not found on this board; plug it in, or correct allow.devices"
  case $(real_path "$1") in
    /dev/mem | /dev/kmem | /dev/port) refuse_deployment "$1 exposes all memory, including the keys; remove it from allow.devices" ;;
  esac
  [ -c "$ROOT$1" ] || refuse_deployment "$1 is not a character device; to use a disk, mount it and add the mount point to allow.folders"
  member_can -r "$1" || refuse_deployment "user $MEMBER_USER has no permission to open $1 ($(owners_of "$1")); add the device's group to allow.groups, or assign it a group with a udev rule"
  add_directive "DeviceAllow=$1 rw"
}

grant_folder() {
  [ -d "$ROOT$1" ] ||
    refuse_deployment "directory $(plain "$1") not found on this board; correct allow.folders, or run: sudo install -d -o $MEMBER_USER '$(plain "$1")'"
  target=$(real_path "$1")
  case $target in
    [!/]* | *[\"\'\\%[:cntrl:]]*) refuse_deployment "the path of $(plain "$1") must not contain quotes, backslashes or percent signs; rename the directory" ;;
  esac
  for kept in $PROTECTED_FOLDERS $HIDDEN_FOLDERS; do
    kept=$(real_path "$kept")
    if is_within "$target" "$kept" || is_within "$kept" "$target"; then
      refuse_deployment "cannot grant access to $(plain "$1") because it overlaps the protected directory $kept; use a directory under /srv"
    fi
  done
  member_can -w "$target" ||
    refuse_deployment "user $MEMBER_USER has no permission to write to $(plain "$1") ($(owners_of "$1")); add the directory's group to allow.groups, or run: sudo chown $MEMBER_USER '$(plain "$1")'"
  # With `-`, the robot still starts and charges when the folder's disk is missing.
  add_directive "ReadWritePaths=\"-$target\""
}

# The deployment is read-only, so a socket inside it is a link into /run/roost. The member and its program follow it.
place_socket() {
  case $1/ in
    */../*) refuse_deployment "roost-access.list has an invalid line: socket $(plain "$1")" ;;
    /etc/roost/?*) ;;
    *)
      case $(real_path "$1") in /run/roost/* | /var/lib/roost/* | /var/lib/roost-data/* | /dev/shm/*) return 0 ;; esac
      has_custom_sandbox ||
        refuse_deployment "the service cannot create the socket $(plain "$1"); use socket: ./run/%id.sock, which is /etc/roost/run/ID.sock on a board"
      return 0
      ;;
  esac
  socket=$access_home/etc/${1#/etc/roost/}
  [ ! -L "$socket" ] || rm "$socket"
  if [ -e "$socket" ] || ! mkdir -p "${socket%/*}" 2>/dev/null; then
    refuse_deployment "a deployed file conflicts with the socket path $(plain "$1"); use socket: ./run/%id.sock"
  fi
  ln -s "/run/roost/$(get ROOST_ID "$access_home/etc/member.env").sock" "$socket"
}

check_command() {
  case $1 in
    /etc/roost/* | /opt/roost/*) ;;
    /*) check_program_file "$1" -x ;;
    */*)
      [ -x "$access_home/etc/$1" ] ||
        refuse_deployment "the program $(plain "$1") is missing or not executable; run chmod +x on it and flash again"
      ;;
    *)
      # The PATH of the units. A board that is a folder runs the commands of this machine.
      for searched in "$access_home/venv/bin" $SYSTEM_PATH "$access_home/release/bin"; do [ ! -x "$searched/$1" ] || return 0; done
      refuse_deployment "command $(plain "$1") not found on this board; install it (sudo apt install ...), or use its absolute path in the swarm file"
      ;;
  esac
}

# $2 is the right that the member needs, as an option of `test`.
check_program_file() {
  case $1 in /etc/roost/* | /opt/roost/*) return 0 ;; esac
  for hidden in $HIDDEN_FOLDERS; do
    if is_within "$1" "$hidden" || is_within "$(real_path "$1")" "$hidden"; then
      refuse_deployment "$(plain "$1") is in $hidden, which the service cannot access; put the program next to the swarm file and use a relative path, or move it to /opt"
    fi
  done
  [ -e "$ROOT$1" ] || [ -e "$1" ] || refuse_deployment "file $(plain "$1") not found on this board; install it, or correct the swarm file"
  member_can "$2" "$1" || refuse_deployment "user $MEMBER_USER has no permission to run $(plain "$1") ($(owners_of "$1")); make the file and its parent directories accessible with chmod o+rX"
}

# An operator's own drop-in may make paths work that the shipped sandbox hides. The trial then decides.
has_custom_sandbox() {
  for drop_in in "$UNITS/roost-$(get ROOST_ROLE "$access_home/etc/member.env").service.d"/*.conf; do
    [ "${drop_in##*/}" != "$ACCESS_LINK" ] || continue
    if grep -Eqs '^ *(Protect(Home|System)|PrivateTmp|(ReadWrite|Bind|BindReadOnly)Paths|RuntimeDirectory|User|SupplementaryGroups|Environment *=.*PATH) *=' "$drop_in"; then
      return 0
    fi
  done
  return 1
}

is_within() {
  case $1/ in "${2%/}"/*) return 0 ;; esac
  return 1
}

# The path on this board with all links resolved.
real_path() {
  resolved=$(readlink -m -- "$ROOT$1")
  [ -z "$ROOT" ] || resolved=${resolved#"$(readlink -m -- "$ROOT")"}
  printf '%s\n' "${resolved:-/}"
}

owners_of() {
  stat -L -c 'owner %U, group %G, mode %a' -- "$ROOT$1"
}

# `test $1 $2` as the member, with the groups granted so far. A board that is a folder has no such user.
member_can() {
  [ -z "$ROOT" ] || return 0
  setpriv --reuid "$MEMBER_USER" --regid "$MEMBER_USER" --groups "$(id -G "$MEMBER_USER" | tr ' ' ,)$granted_groups" \
    --inh-caps=-all test "$1" "$2" 9>&-
}
