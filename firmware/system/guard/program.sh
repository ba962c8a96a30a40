# The member's own program. Its files lie in a deployment's etc/, so they switch and roll back with the configuration.
#
# etc/program.list names them as sha256sum does; an asterisk before the path marks an executable file. Listed files that
# were not sent are copied from the current deployment. Paths may contain spaces, but no control characters.
# shellcheck shell=sh disable=SC2154 # Variables of `slots` and deploy.sh.

VENVS=$OPT/venvs
INSTALL_WITHIN_S=1800
# Paths that are never part of a program. tools/flash/program/ has the same rules.
NOT_PROGRAM='^(swarm\.yaml[^/]*|member\.env|members\.lock|program\.list|roost-access\.[^/]*|node_modules/roost)(/|$)|\.(key|master|password|passwd)(/|$)'

# Replaces the program in the unfinished deployment with the one in the tar on standard input.
take_program() {
  sent=$UNFINISHED/sent
  unpack "$sent" 'the program'
  [ -f "$sent/program.list" ] || refuse_deployment 'program.list is missing from the program'
  check_program_list "$sent/program.list"
  program_paths "$sent" | sort >"$UNFINISHED/listed"
  unlisted=$(find "$sent" -type f ! -path "$sent/program.list" -printf '%P\n' | sort | comm -23 - "$UNFINISHED/listed" | head -n 3)
  [ -z "$unlisted" ] || refuse_deployment "the program contains files that are not listed in program.list: $(plain "$unlisted")"
  program_paths "$UNFINISHED/etc" | in_folder "$UNFINISHED/etc" rm -f --
  rm -f "$UNFINISHED/etc/program.list"
  find "$UNFINISHED/etc" -mindepth 1 -type d -empty -delete
  while IFS= read -r path; do
    if [ -e "$UNFINISHED/etc/$path" ] || [ -L "$UNFINISHED/etc/$path" ]; then
      refuse_deployment "$(plain "$path") is a configuration file and cannot be replaced by a program file"
    fi
  done <"$UNFINISHED/listed"
  cp -R "$sent/." "$UNFINISHED/etc" || refuse_deployment 'cannot copy the program into the configuration directory'
  rm -rf "$sent" "$UNFINISHED/listed"
}

# Adds the listed files that were not sent, and verifies all of them.
complete_program() {
  etc=$UNFINISHED/etc
  [ -s "$etc/program.list" ] || { rm -f "$etc/program.list"; return 0; }
  check_program_list "$etc/program.list"
  program_paths "$CURRENT/etc" | sort >"$UNFINISHED/kept"
  program_paths "$etc" | sort | comm -12 - "$UNFINISHED/kept" | while IFS= read -r path; do
    [ -e "$etc/$path" ] || [ ! -f "$CURRENT/etc/$path" ] || printf '%s\n' "$path"
  done | in_folder "$CURRENT/etc" cp --parents -t "$etc" -- ||
    refuse_deployment 'cannot copy the unchanged program files; check whether the disk is full'
  rm "$UNFINISHED/kept"
  damaged=$(cd "$etc" && sha256sum --strict --quiet -c program.list 2>/dev/null) ||
    refuse_deployment "program files are missing or corrupted: $(plain "$damaged"); flash over SSH to send them again"
}

check_program_list() {
  if grep -aEvq '^[0-9a-f]{64} [ *][^\\[:cntrl:]]+$' "$1" || [ -n "$(tail -c 1 "$1")" ] ||
    cut -c 67- "$1" | grep -aEq '(^|/)\.{0,2}(/|$)|^-$'; then
    refuse_deployment 'program.list must contain only checksums and relative paths'
  fi
  reserved=$(cut -c 67- "$1" | grep -aE "$NOT_PROGRAM" | head -n 3)
  [ -z "$reserved" ] || refuse_deployment "$(plain "$reserved") is a reserved name and cannot be part of a program"
}

# The member may read its program, but not change it. With --keep-etc a file may have been deleted by hand, which must not
# block a new release.
set_program_modes() {
  [ -f "$1/program.list" ] || return 0
  chmod 644 "$1/program.list"
  program_paths "$1" | in_folder "$1" chmod -f 644 -- || true
  sed -n 's/^.\{65\}\*//p' "$1/program.list" | in_folder "$1" chmod -f 755 -- || true
  [ "$(id -u)" != 0 ] || program_paths "$1" | in_folder "$1" chown -f 0:0 -- || true
}

# Links the deployment's venv, which the units put first on the PATH, to a virtual environment with its requirements.
# An environment cannot be moved, so it is built in its final place. Deployments with equal requirements share it.
install_requirements() {
  record=$UNFINISHED/etc/program.requirements
  [ -f "$record" ] || return 0
  python=$(python3 -VV 2>/dev/null) ||
    refuse_deployment 'the program has Python requirements, but Python is not installed; run on the board: sudo apt-get install python3-venv'
  name=$({ echo "$python" && cat "$record"; } | sha256sum | cut -c 1-12)
  ln -s "../../venvs/$name" "$UNFINISHED/venv"
  [ ! -f "$VENVS/$name.complete" ] || return 0
  venv=$VENVS/$name
  rm -rf "$venv"
  mkdir -p "$venv"
  [ -n "$ROOT" ] || [ "$(id -u)" != 0 ] || chown "$MEMBER_USER:" "$venv"
  # Packages from apt, such as picamera2, stay visible.
  run_installer python3 -m venv --system-site-packages "$venv" ||
    refuse_requirements 'cannot create a Python virtual environment; run on the board: sudo apt-get install python3-venv'
  # /tmp may be too small for a large wheel.
  as_member mkdir "$venv/tmp"
  run_installer env TMPDIR="$venv/tmp" "$venv/bin/python" -m pip install --quiet --no-input --no-cache-dir \
    --disable-pip-version-check -r "./$(head -n 1 "$record")" ||
    refuse_requirements "pip cannot install $(plain "$(head -n 1 "$record")")"
  rm -rf "$venv/tmp" "$UNFINISHED/said"
  [ "$(id -u)" != 0 ] || chown -hR 0:0 "$venv"
  chmod -R u=rwX,go=rX,ug-s "$venv"
  settle
  : >"$venv.complete"
}

# Packages run code when they are installed, so root does not install them.
run_installer() {
  (cd "$UNFINISHED/etc" && as_member timeout -k 5 "$INSTALL_WITHIN_S" "$@") </dev/null >"$UNFINISHED/said" 2>&1
}

refuse_requirements() {
  said=$(grep -v '^ *$' "$UNFINISHED/said" | tail -n 2)
  rm -rf "$venv"
  refuse_deployment "$1 ($(plain "$said"))"
}

# Removes the virtual environments that no deployment uses.
clear_venvs() {
  linked=" $(for link in "$DEPLOYMENTS"/*/venv; do readlink "$link" || true; done | sed 's|.*/||' | tr '\n' ' ')"
  for folder in "$VENVS"/*/; do
    folder=${folder%/}
    case $linked in *" ${folder##*/} "*) ;; *) rm -rf "$folder.complete" "$folder" ;; esac
  done
}
