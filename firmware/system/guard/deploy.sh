# A release and a configuration become a deployment, once the release says that it can run with that configuration.
# shellcheck shell=sh disable=SC2154 # Variables of `slots`.

UNFINISHED=$DEPLOYMENTS/.unfinished
CHECK_WITHIN_S=120

run_deploy() {
  id=${1:-}
  is_release_id "$id" || misused "invalid release ID '$(plain "$id")'"
  case ${2:---keep-etc} in
    --etc | --keep-etc | --program | --edit) how=${2:---keep-etc} ;;
    *) misused "unknown option '$(plain "$2")': expected --etc, --keep-etc, --program or --edit" ;;
  esac
  lock
  no_trial
  now=$(number_of "$CURRENT")
  # An edit skips the checks of the release and the configuration only while a member is running from both.
  [ "$how" != --edit ] || { follows "$now" && [ "$(release_of "$now")" = "$id" ]; } || how=--program
  if [ "$how" != --edit ]; then
    is_whole "$RELEASES/$id" "$id" || die "release $id is missing or corrupted on this board; flash it again"
    make_places
  fi
  clear_deployments
  mkdir "$UNFINISHED"
  ln -s "../../releases/$id" "$UNFINISHED/release"
  if [ "$how" = --etc ]; then take_etc; else keep_etc; fi
  case $how in --program | --edit) take_program ;; esac
  [ "$how" = --keep-etc ] || complete_program
  check_member_env "$UNFINISHED/etc/member.env"
  # The monitor ranks settings and programs by these dates, which later deployments keep with the files.
  [ "$how" != --etc ] || touch "$UNFINISHED/etc/member.env"
  [ "$how" = --keep-etc ] || touch -c "$UNFINISHED/etc/program.list"
  set_etc_modes "$UNFINISHED/etc"
  set_program_modes "$UNFINISHED/etc"
  install_requirements
  prepare_access "$UNFINISHED"
  [ "$how" != --edit ] || mark_edit "$now"
  number=$(next_number)
  settle
  mv -T "$UNFINISHED" "$DEPLOYMENTS/$number"
  if [ "$how" = --edit ]; then
    sync "$DEPLOYMENTS"
  else
    check_configuration "$number"
    settle
  fi
  unlock
  echo "$number"
}

# Records that only the program differs from deployment $1, and keeps what the release compiled for that one.
mark_edit() {
  for compiled in cache etc/swarm.yaml.compiled.json; do
    [ ! -e "$CURRENT/$compiled" ] || cp -al "$CURRENT/$compiled" "$UNFINISHED/$compiled"
  done
  echo "base=$1" >"$UNFINISHED/edit"
}

# The running program uses the current deployment's folder, so that folder stays, and the two deployments exchange their
# settings instead. A rollback then restores the old ones.
run_apply() {
  number=${1:-}
  if ! is_number "$number" || [ ! -d "$DEPLOYMENTS/$number" ]; then misused "deployment '$(plain "$number")' not found"; fi
  lock
  no_trial
  now=$(number_of "$CURRENT")
  staged=$DEPLOYMENTS/$number/etc
  if [ "$now" = "$number" ] || [ -z "$(get ROOST_FIXED "$staged/member.env")" ] || [ "$(fixed_of "$now")" != "$(fixed_of "$number")" ]; then
    die "deployment $number requires a restart; run: slots try $number"
  fi
  # The member reloads when member.env changes, so that file comes last.
  for file in members.lock swarm.yaml swarm.yaml.compiled.json member.env; do
    [ -f "$staged/$file" ] || continue
    [ ! -f "$CURRENT/etc/$file" ] || ln -f "$CURRENT/etc/$file" "$staged/swarm.yaml.old"
    mv -T "$staged/$file" "$CURRENT/etc/$file"
    [ ! -f "$staged/swarm.yaml.old" ] || mv -T "$staged/swarm.yaml.old" "$staged/$file"
    settle
  done
  point "$PREVIOUS" "deployments/$number"
  clear_deployments
  [ "$(get ROOST_MONITOR "$CURRENT/etc/member.env")" != yes ] || systemctl_ try-restart --no-block roost-monitor.service
}

# Identifies everything in deployment $1 that a running member cannot change.
fixed_of() {
  echo "$(release_of "$1") $(program_of "$1") $(get ROOST_FIXED "$DEPLOYMENTS/$1/etc/member.env")"
}

# Unpacks the tar on standard input into a new folder. The second argument names its content in messages.
unpack() {
  mkdir "$1"
  (umask 077 && tar -x -p -f - -C "$1" --no-same-owner >&2) || refuse_deployment "the transfer of $2 was incomplete; flash the board again"
  strange=$(find "$1" ! -type f ! -type d -printf '%P ' | head -c 300)
  [ -z "$strange" ] || refuse_deployment "$2 must not contain links or device files: $(plain "${strange% }")"
}

take_etc() {
  unpack "$UNFINISHED/etc" 'the configuration'
  for file in swarm.yaml member.env; do
    [ -f "$UNFINISHED/etc/$file" ] || refuse_deployment "$file is missing from the configuration"
  done
}

keep_etc() {
  [ -f "$CURRENT/etc/member.env" ] ||
    refuse_deployment 'this board has no configuration yet; install one with roost flash'
  cp -a "$CURRENT/etc/." "$UNFINISHED/etc"
  # What another release compiled is not for this one.
  rm -f "$UNFINISHED"/etc/swarm.yaml.compiled*
}

refuse_deployment() {
  rm -rf "$UNFINISHED"
  die "$*. Nothing was deployed"
}

check_member_env() {
  ! grep -Evq '^ROOST_[A-Z_]+=[ -~]*$' "$1" ||
    refuse_deployment 'member.env: every line must have the form ROOST_NAME=VALUE'
  case $(get ROOST_ROLE "$1") in
    robot | pad) ;;
    *) refuse_deployment "member.env: ROOST_ROLE must be robot or pad, not '$(plain "$(get ROOST_ROLE "$1")")'" ;;
  esac
  case $(get ROOST_ID "$1") in
    '' | *[!A-Za-z0-9_-]*) refuse_deployment 'member.env: ROOST_ID is not a valid member ID' ;;
  esac
}

# What was sent for one user's eyes stays so, and so do all keys and passwords, however they came. The swarm file is root's
# even then: whoever can change it can name a release key of his own.
set_etc_modes() {
  find "$1" -type d -exec chmod 755 {} +
  find "$1" -type f -perm /007 ! -name '*.key' ! -name '*password*' -exec chmod 644 {} +
  find "$1" -type f '(' ! -perm /007 -o -name '*.key' -o -name '*password*' ')' -exec chmod 600 {} +
  [ "$(id -u)" = 0 ] || return 0
  chown -R 0:0 "$1"
  id "$MEMBER_USER" >/dev/null 2>&1 || return 0
  find "$1" -type f -perm 600 ! -path "$1/swarm.yaml" -exec chown "$MEMBER_USER:" {} +
  find "$1/swarm.yaml" -perm 600 -exec chgrp "$(id -g "$MEMBER_USER")" {} + -exec chmod 640 {} +
}

# One above all that were: messages and results name them.
next_number() {
  {
    echo 0
    ls "$DEPLOYMENTS"
    [ ! -f "$RESULT" ] || cut -d ' ' -f 2 "$RESULT"
  } | grep -Ex '[0-9]{1,9}' | sort -n | tail -n 1 | awk '{ print $1 + 1 }'
}

# As the member's user and with the release that is to run it. It also compiles the configuration, so that the member
# starts faster; a release that can't do that yet only checks it.
check_configuration() {
  folder=$DEPLOYMENTS/$1
  compiled=$folder/etc/swarm.yaml.compiled.json
  code=0
  open_cache
  # What is secret in the swarm file, a password in a URL, is so in this one.
  (umask 077 && ask_release --compile-for /etc/roost/swarm.yaml >"$compiled.new") || code=$?
  case $code in
    0)
      chown --reference="$folder/etc/swarm.yaml" "$compiled.new"
      chmod --reference="$folder/etc/swarm.yaml" "$compiled.new"
      mv -T "$compiled.new" "$compiled"
      ;;
    2)
      rm -f "$compiled.new"
      code=0
      ask_release >/dev/null || code=$?
      ;;
  esac
  close_cache
  [ "$code" != 0 ] || { rm -f "$folder/said"; return 0; }
  said=$(tail -n 6 "$folder/said" | tr '\n' ' ')
  rm -rf "$folder"
  die "the configuration is not valid for this release: $(plain "${said% }"). Nothing was deployed"
}

# What Node.js makes of the member's code is kept beside its configuration, and read at each start. It has to be made by
# the member's user; closed to it then, so that nobody who breaks into a member stays there for good.
open_cache() {
  mkdir -p "$folder/cache"
  [ -n "$ROOT" ] || [ "$(id -u)" != 0 ] || chown "$MEMBER_USER:" "$folder/cache"
}

close_cache() {
  [ "$(id -u)" != 0 ] || chown -R 0:0 "$folder/cache"
  chmod -R u=rwX,go=rX "$folder/cache"
}

# Leaves what it complained in `said`.
ask_release() {
  as_member env NODE_COMPILE_CACHE="$folder/cache" timeout -k 5 "$CHECK_WITHIN_S" "$folder/release/bin/roost" check -c "$folder/etc/swarm.yaml" "$@" 2>"$folder/said"
}

# Where there is no such user (tests), as oneself.
as_member() {
  if [ "$(id -u)" = 0 ] && [ -z "$ROOT" ]; then
    setpriv --reuid "$MEMBER_USER" --regid "$MEMBER_USER" --init-groups --inh-caps=-all --no-new-privs \
      env -i PATH="$PATH" LC_ALL=C.UTF-8 HOME="$STATE" ROOST_STATE="$STATE" "$@" 9>&-
  else
    "$@" 9>&-
  fi
}

# All but what runs, what ran before, and releases that these use.
clear_deployments() {
  rm -rf "$UNFINISHED"
  keep=" $(number_of "$CURRENT") $(number_of "$PREVIOUS") "
  for folder in "$DEPLOYMENTS"/*; do
    case $keep in *" ${folder##*/} "*) ;; *) rm -rf "$folder" ;; esac
  done
  clear_venvs
}

# Called after a trial: before a deployment the release that is to be used has no deployment yet.
clear_releases() {
  used=" "
  for folder in "$DEPLOYMENTS"/*; do used="$used$(release_of "${folder##*/}") "; done
  for folder in "$RELEASES"/*; do
    case $used in *" ${folder##*/} "*) ;; *) rm -rf "$folder" ;; esac
  done
  rm -rf "$INCOMING" "$PARTIAL"
}
