# The trial period of a deployment: it passes its health check, or is rolled back.
#
# The file `trial` is the whole memory of it: which deployment, from which one, what is asked of its health, and how far
# this has come. Every step can be done twice. So whoever asked may go away, and the power may fail: the unit
# roost-trial goes on from there, at the next boot too.
#
#     switch -> wait -> good     the guard of the new release is taken over, what is older is cleared away
#                   \-> back     `from` runs again; without one, nothing does
# shellcheck shell=sh disable=SC2154 # Variables of `slots`.

TRIAL_UNIT=roost-trial.service
DEFAULT_WAIT_S=60
# The member must stay healthy for this long, without a restart.
STAY_S=${ROOST_STAY_S:-5}
# A user's program that freezes after its first answer is noticed only after six seconds.
PROGRAM_STAY_S=${ROOST_STAY_S:-8}
# A robot finishes its move at a pad before it replaces its program (hardware/program/program-robot.ts).
FOLLOW_WITHIN_S=${ROOST_FOLLOW_S:-45}
# A member checks its peers within 10 s, unless its radio is slow (firmware/service/peer-check.ts).
CHECK_WITHIN_S=30
# So many starts of the member, or of the board, in one trial are too many.
MOST_RESTARTS=2
MOST_BOOTS=4
# Of a member that breaks down again and again until systemd gives up, the fewest.
LOOP_RESTARTS=2
# A member that broke down for good is started again after that.
RETRY_S=${ROOST_RETRY_S:-30}

run_try() {
  number=${1:-}
  if ! is_number "$number" || [ ! -d "$DEPLOYMENTS/$number" ]; then misused "deployment '$(plain "$number")' not found"; fi
  shift
  wait_s=$DEFAULT_WAIT_S
  need=''
  while [ $# -gt 0 ]; do
    case $1 in
      --wait) wait_s=${2:-} ;;
      --need) need=${2:-} ;;
      *) misused "unknown option '$(plain "$1")'" ;;
    esac
    [ $# -ge 2 ] || misused "$1 requires a value"
    shift 2
  done
  is_number "$wait_s" || misused "invalid --wait '$(plain "$wait_s")': expected a number of seconds"
  if [ -n "$need" ]; then is_need "$need" || misused "invalid --need '$(plain "$need")': expected a list such as radio=up,store=ok,body=ok"; fi
  lock
  no_trial
  [ -x "$DEPLOYMENTS/$number/release/bin/roost" ] || die "the release of deployment $number is missing; flash the board again"
  given=$need
  need=$(need_for "$number" "$given")
  from=$(number_of "$CURRENT")
  [ "$from" != "$number" ] || from=$(number_of "$PREVIOUS")
  mkdir -p "$(dirname "$PROGRESS")"
  : >"$PROGRESS"
  # Whoever asked may go away from here on.
  trap '' HUP INT TERM PIPE
  printf '%s\n' "deployment=$number" "from=$from" "wait=$wait_s" "need=$need" "given=$given" boots=0 state=switch | replace "$TRIAL"
  start_units_at_boot
  if ! has_systemd; then
    note "systemd is not running; deployment $number will start at the next boot"
    return
  fi
  is_edit || systemctl_ daemon-reload
  unlock
  systemctl_ start --no-block "$TRIAL_UNIT" || die "cannot start $TRIAL_UNIT; deployment $number will start at the next boot"
  trap - HUP INT TERM PIPE
  watch_trial "$number"
}

# Nothing else may be changed meanwhile. Should nobody be at it, it goes on now.
no_trial() {
  [ -f "$TRIAL" ] || return 0
  ! has_systemd || systemctl_ start --no-block "$TRIAL_UNIT" || true
  die "the health check of deployment $(get deployment "$TRIAL") is still running; try again when it has finished (see slots result)"
}

is_need() {
  printf '%s\n' "$1" | grep -Eqx '(radio=(up|joined)|store=ok|body=ok)(,(radio=(up|joined)|store=ok|body=ok))*'
}

# What the trial of deployment $1 requires, given the option --need $2. The user's program must answer, even if the one
# before did not. Only --need can waive that, and only for a socket: on a new card, its service is not installed yet.
need_for() {
  demands=${2:-$(need_no_worse)}
  case $demands:$(program_kind "$1"):$2 in
    *body=ok*) ;;
    *:program:* | *:own:* | *:socket:) demands=${demands:+$demands,}body=ok ;;
  esac
  echo "$demands"
}

# As well as the member that runs now; all that can be asked when none runs.
need_no_worse() {
  if ! member_pid >/dev/null; then
    echo radio=up,store=ok,body=ok
    return
  fi
  need=''
  for demand in radio=joined radio=up store=ok body=ok; do
    if has_health "$demand"; then
      case $need in *radio=*) case $demand in radio=*) continue ;; esac ;; esac
      need=$need${need:+,}$demand
    fi
  done
  echo "$need"
}

# radio=up is also true of a member that has joined.
has_health() {
  is=$(get "${1%%=*}" "$HEALTH")
  [ "$is" = "${1#*=}" ] || [ "$1 $is" = 'radio=up joined' ]
}

# Shows what the trial tells until it has ended. Fails unless it was good.
watch_trial() {
  shown=0
  while :; do
    if [ -f "$TRIAL" ]; then still=yes; else still=no; fi
    news=$(tail -n "+$((shown + 1))" "$PROGRESS")
    if [ -n "$news" ]; then
      printf '%s\n' "$news"
      # Not the lines of the file: it may have more by now.
      shown=$((shown + $(printf '%s\n' "$news" | wc -l)))
    fi
    [ "$still" = yes ] || break
    sleep 0.3
  done
  [ "$(result)" = "good $1" ]
}

tell() {
  say "$*"
  printf '%s\n' "$(plain "$*")" >>"$PROGRESS"
}

keep_in_trial() {
  { grep -v "^$1=" "$TRIAL" && echo "$1=$2"; } | replace "$TRIAL"
}

# The body of roost-trial.service.
run_trial() {
  [ -f "$TRIAL" ] || return 0
  number=$(get deployment "$TRIAL")
  from=$(get from "$TRIAL")
  mkdir -p "$(dirname "$PROGRESS")"
  boots=$(($(get boots "$TRIAL") + 1))
  keep_in_trial boots "$boots"
  if ! is_number "$number" || [ ! -d "$DEPLOYMENTS/$number/etc" ]; then
    note "removing $TRIAL, which does not refer to an existing deployment"
    rm -f "$TRIAL"
    return
  fi
  case $(get state "$TRIAL") in
    good) verdict_good ;;
    back) verdict_back "$(get reason "$TRIAL")" ;;
    *)
      if [ "$boots" -ge "$MOST_BOOTS" ]; then
        verdict_back "the board booted $boots times without passing the health check"
        return
      fi
      switch_to_trial
      if why=$(wait_for_health 8>&1 >&2); then verdict_good; else verdict_back "$why"; fi
      ;;
  esac
}

switch_to_trial() {
  tell "Switching to deployment $number (release $(release_of "$number"))"
  lock 300
  started_at=$(journal_end)
  # After a boot in between it has been switched already.
  if [ "$(get state "$TRIAL")" = switch ]; then
    if ! switch_program "$number"; then
      review_need
      stop_for "$number"
      point "$CURRENT" "deployments/$number"
      started_at=$(journal_end)
    fi
    settle
    keep_in_trial state wait
  fi
  unlock
  start_members
}

# Whether the two deployments of the trial differ only in their program.
is_edit() {
  [ -n "$from" ] && [ "$(get base "$DEPLOYMENTS/$number/edit")" = "$from" ]
}

# Switches to deployment $1 while the member keeps running. Fails if the member must restart instead.
switch_program() {
  is_edit && follows "$(number_of "$CURRENT")" && point "$CURRENT" "deployments/$1" || return 1
  follow_end=$(($(uptime_s) + FOLLOW_WITHIN_S))
  until follows "$1"; do
    [ "$(uptime_s)" -lt "$follow_end" ] || return 1
    sleep 0.2
  done
}

# Peers that the running member can no longer reach are not required of its successor, except with --need.
review_need() {
  if [ -z "$(get given "$TRIAL")" ] && has_lost_peers; then
    tell 'No other member is answering before the update, so the health check does not require one'
    keep_in_trial need "$(get need "$TRIAL" | sed s/radio=joined/radio=up/)"
  fi
}

# Makes a member that has joined call its peers. Succeeds only if it reports that none has answered.
has_lost_peers() {
  marker=$HEALTH.checked
  has_health radio=joined && pid=$(member_pid) && [ "$(get pid "$marker")" = "$pid" ] || return 1
  rm -f "$marker"
  check_end=$(($(uptime_s) + CHECK_WITHIN_S))
  until [ "$(get pid "$marker")" = "$pid" ]; do
    [ "$(uptime_s)" -lt "$check_end" ] || return 1
    sleep 0.1
  done
  ! has_health radio=joined
}

# A docked robot keeps charging if deployment $1 runs the same member and must rejoin its peers. With a new link or key, it
# could not renew its lease.
stop_for() {
  : >"$REPLACING"
  case $(get need "$TRIAL") in
    *radio=joined*) [ "$(get ROOST_ID "$DEPLOYMENTS/$1/etc/member.env")" != "$(get id "$HEALTH")" ] || : >"$UPDATING" ;;
  esac
  stop_members
}

# Waits until the member is healthy. On failure, writes the reason to descriptor 8.
wait_for_health() {
  unit=$(member_unit)
  need=$(get need "$TRIAL")
  [ -n "$need" ] || tell 'The previous deployment failed every health check, so the new one only has to keep running'
  kind=$(program_kind "$number")
  if [ -n "$kind" ]; then stay_s=$PROGRAM_STAY_S; else stay_s=$STAY_S; fi
  end=$(($(uptime_s) + $(get wait "$TRIAL") + stay_s - STAY_S))
  since=''
  well_run=''
  failed=''
  why='service did not start'
  told=''
  while [ -f "$TRIAL" ]; do
    # Of the last one that failed: systemd forgets it when it starts the next.
    last=$(ended "$unit")
    case $last in
      # systemd could not ask whom the board runs, and takes that for a no; it would not start the member again.
      *'result exec-condition'*) start_members 8>&- ;;
      *'exit code 0') ;;
      *) failed=$last ;;
    esac
    restarts=$(show "$unit" NRestarts)
    if [ "${restarts:-0}" -ge "$MOST_RESTARTS" ] || [ "$(show "$unit" ActiveState)" = failed ]; then
      why="service keeps exiting (${failed:-$(ended "$unit" "$(exit_code "$unit")")})"
      break
    fi
    if pid=$(member_pid); then
      losses=$(get losses "$HEALTH")
      if [ "$kind" = program ] && [ "${losses:-0}" -ge "$MOST_RESTARTS" ]; then
        why="$(body_name) keeps exiting or is not responding"
        break
      fi
      why=$(unmet "$need" failure_text)
      awaited=$(unmet "$need" awaited_text)
      [ "$awaited" = "$told" ] || [ -z "$awaited" ] || tell "Waiting for $awaited"
      told=$awaited
      # A program that crashes and restarts between two looks is not healthy either.
      run=$pid
      case $need in *body=ok*) run="$pid $losses" ;; esac
      [ "$run" = "$well_run" ] && [ -z "$why" ] || since=$(uptime_s)
      if [ -z "$why" ] && [ $(($(uptime_s) - since)) -ge "$stay_s" ]; then return 0; fi
      [ -n "$why" ] && well_run='' || well_run=$run
    else
      well_run=''
      why="service did not become ready (${failed:-$(ended "$unit")})"
    fi
    [ "$(uptime_s)" -lt "$end" ] || break
    sleep 0.5
  done
  [ -n "$why" ] || why="service did not stay healthy for $stay_s s"
  plain "$why$(journal_hint "$unit" "$started_at")" >&8
  return 1
}

# Describes the requirements in $1 that are not met, with the function $2. Prints nothing if all are.
unmet() {
  said=''
  for demand in $(echo "$1" | tr , ' '); do
    has_health "$demand" || said="$said${said:+, }$("$2" "$demand")"
  done
  printf '%s' "$said"
}

# Until the time is up, a member may simply be starting.
awaited_text() {
  case $1:$(get radio "$HEALTH") in
    radio=joined:up) echo 'another swarm member' ;;
    radio=*) echo 'the radio to connect' ;;
    store=*) echo 'a save to disk' ;;
    *) echo "the $(body_name)" ;;
  esac
}

# tools/flash/board/trial.ts matches the text for a radio without peers.
failure_text() {
  case $1:$(get radio "$HEALTH") in
    radio=joined:up) echo 'no other swarm member is reachable' ;;
    radio=*) echo 'radio disconnected' ;;
    store=*) echo 'cannot save state to disk' ;;
    *)
      stopped=$(get stopped "$HEALTH")
      if [ -n "$stopped" ]; then echo "$stopped not running"; else echo "$(body_name) not responding"; fi
      ;;
  esac
}

# What `body` in the health file stands for in deployment $number, such as "robot program".
body_name() {
  if [ -n "$(program_kind "$number")" ]; then part=program; else part=hardware; fi
  echo "$(get ROOST_ROLE "$DEPLOYMENTS/$number/etc/member.env") $part"
}

# Process id of the member when it runs and says so itself; fails otherwise.
member_pid() {
  pid=$(get pid "$HEALTH")
  [ -n "$pid" ] && unit=$(member_unit) && [ "$(show "$unit" ActiveState)" = active ] &&
    [ "$pid" = "$(show "$unit" MainPID)" ] && echo "$pid"
}

show() {
  systemctl_ show --property "$2" "$1" | sed -n "s/^$2=//p"
}

ended() {
  echo "state $(show "$1" ActiveState), result $(show "$1" Result), exit code ${2:-$(show "$1" ExecMainStatus)}"
}

# Of the last one that ended since the trial began, by the journal: a busy board may start the next before anybody looks.
exit_code() {
  journalctl -q -b -o cat ${started_at:+--after-cursor="$started_at"} _PID=1 "UNIT=$1" 2>/dev/null |
    sed -n 's/.*: Main process exited, code=exited, status=\([0-9]*\).*/\1/p' | tail -n 1
}

# The end of a rollback reason, from the journal of unit $1 after the cursor $2: the last exception of the user's program,
# or else its last line on stderr, or else the member's last line.
journal_hint() {
  journalctl -q -b -o cat ${2:+--after-cursor="$2"} "_SYSTEMD_UNIT=$1" 2>/dev/null | tail -n 200 | awk '
    { last = $0; is_program = sub(/^program: /, "") }
    is_program && /[^ ]/ { written = $0 }
    /^[A-Za-z0-9_.]*(Error|Exception)( \[[A-Z_]+\])?(:|$)/ { error = $0 }
    END {
      if (error != "") print "; last error: " error
      else if (written != "") print "; last program output: " written
      else if (last != "") print "; last log line: " last
    }' | cut -c 1-320
}

journal_end() {
  journalctl -q -b -n 1 -o cat --show-cursor 2>/dev/null | sed -n 's/^-- cursor: //p' || true
}

verdict_good() {
  lock 300
  # Somebody may have gone back by hand meanwhile.
  [ "$(get deployment "$TRIAL")" = "$number" ] || return 0
  keep_in_trial state good
  if [ -n "$from" ] && [ "$from" != "$number" ]; then
    rm -f "$DEPLOYMENTS/$from/rolled-back"
    point "$PREVIOUS" "deployments/$from"
  fi
  rm -f "$DEPLOYMENTS/$number/rolled-back"
  take_guard "$CURRENT/release/guard"
  setup_wifi
  systemctl_ daemon-reload
  clear_deployments
  clear_releases
  settle
  echo "good $number" | replace "$RESULT"
  tell "Health check passed for deployment $number: $(health_text)"
  rm -f "$TRIAL"
  settle
}

verdict_back() {
  lock 300
  [ "$(get deployment "$TRIAL")" = "$number" ] || return 0
  keep_in_trial reason "$(plain "$1")"
  keep_in_trial state back
  # A member that keeps running reads the reason as soon as `current` changes.
  plain "$1" | replace "$DEPLOYMENTS/$number/rolled-back"
  if [ -z "$from" ] || [ ! -d "$DEPLOYMENTS/$from" ]; then
    stop_members
    rm -f "$CURRENT"
  elif ! switch_program "$from"; then
    stop_members
    point "$CURRENT" "deployments/$from"
  fi
  # What it was to be when it goes back to one that ran before.
  [ "$(number_of "$PREVIOUS")" != "$from" ] || rm -f "$PREVIOUS"
  settle
  start_units_at_boot
  echo "rolled-back $number $(plain "$1")" | replace "$RESULT"
  if [ -n "$from" ]; then
    tell "Rolled back to deployment $from (release $(release_of "$from")): $(plain "$1")"
    replaced=$(replaced_key "$number" "$from")
    [ -z "$replaced" ] || tell "The $replaced was not replaced on this board; fix the cause, and flash it again"
  else
    tell "Stopped deployment $number (no previous deployment to roll back to): $(plain "$1")"
  fi
  # While the file exists, an interrupted rollback is repeated. A start that fails must not keep it there for ever.
  [ -z "$from" ] || start_members || tell "Cannot start deployment $from; see journalctl -u $(member_unit)"
  rm -f "$TRIAL"
  settle
}

# The namespace and the number of the key in use, for each key file in folder $1 whose name matches $2.
swarm_keys() {
  find "$1/" -type f -name "$2" -size -64 -exec \
    sed -n 's/^roost-key-.* namespace=\([0-9a-f]*\) .*sending=\([0-9]*\) .*/\1 \2/p' {} + 2>/dev/null || true
}

release_keys() {
  grep -s -v '^ *#' "$1/swarm.yaml" | sed 's/ #.*//' | grep -o 'ed25519:[A-Za-z0-9+/]*' || true
}

access_tokens() {
  grep -s -v '^ *#' "$1/monitor.tokens" | awk 'NF { print $2 }'
}

# What a return from deployment $1 to $2 would make valid again. Prints nothing if no key was replaced in between.
replaced_key() {
  # Undoing a rollback returns to the newer keys.
  [ "$2" -lt "$1" ] || return 0
  new=$DEPLOYMENTS/$1/etc
  old=$DEPLOYMENTS/$2/etc
  # A member uses the newest key of a namespace, which after a rotation is in its state.
  if ! {
    swarm_keys "$new" '*' | sed 's/^/new /'
    swarm_keys "$STATE" '*.keys' | sed 's/^/kept /'
    swarm_keys "$old" '*' | sed 's/^/old /'
  } | awk '$1 == "new" { new[$2] = $3 } $1 == "kept" { kept[$2] = $3 }
    $1 == "old" && (!($2 in new) || ($3 < new[$2] && kept[$2] < new[$2])) { exit 1 }'; then
    echo 'swarm key'
  elif release_keys "$old" | grep -qvxF -e "$(release_keys "$new")"; then
    echo 'release key'
  elif [ -f "$new/monitor.tokens" ] && access_tokens "$old" | grep -qvxF -e "$(access_tokens "$new")"; then
    echo 'access token'
  fi
}

run_rollback() {
  reason=$(plain "${1:-requested manually}")
  lock
  if [ -f "$TRIAL" ]; then
    number=$(get deployment "$TRIAL")
    from=$(get from "$TRIAL")
    unlock
    verdict_back "$reason"
    # systemd would not start the unit for the next trial while it still watches this one.
    [ -f "$TRIAL" ] || systemctl_ stop "$TRIAL_UNIT" || true
    return
  fi
  number=$(number_of "$CURRENT")
  before=$(number_of "$PREVIOUS")
  [ -n "${number:+$before}" ] || die 'cannot roll back: this board has no previous deployment'
  is_whole "$RELEASES/$(release_of "$before")" "$(release_of "$before")" ||
    die "cannot roll back: the previous release $(release_of "$before") is corrupted; flash the board instead"
  replaced=$(replaced_key "$number" "$before")
  [ -z "$replaced" ] ||
    die "cannot roll back: that would restore a replaced $replaced; flash the earlier settings, program or release instead"
  stop_members
  echo "$reason" | replace "$DEPLOYMENTS/$number/rolled-back"
  rm -f "$DEPLOYMENTS/$before/rolled-back"
  point "$CURRENT" "deployments/$before"
  point "$PREVIOUS" "deployments/$number"
  echo "rolled-back $number $reason" | replace "$RESULT"
  settle
  start_units_at_boot
  start_members
  say "Rolled back to deployment $before (release $(release_of "$before")) from release $(release_of "$number")"
}

# The body of roost-rollback.service: the member has broken down so often that systemd gave up.
run_crashed() {
  [ ! -f "$TRIAL" ] || return 0
  unit=$(member_unit)
  # systemd calls this after other ends, too. A crash loop is one of starts that nobody asked for.
  restarts=$(show "$unit" NRestarts)
  case $(show "$unit" Result) in
    start-limit-hit)
      if [ "${restarts:-0}" -lt "$LOOP_RESTARTS" ]; then
        note 'the service reached the systemd start limit after repeated manual restarts; starting it again'
        start_members
        return
      fi
      ;;
    timeout)
      if [ "${restarts:-0}" -lt "$LOOP_RESTARTS" ]; then
        note 'the service did not stop in time and was killed; not rolling back, because this is not a crash loop'
        return
      fi
      ;;
  esac
  before=$(number_of "$PREVIOUS")
  # Only once, and not to what was given up before: else two bad ones would take turns for ever.
  if [ -n "$before" ] && [ -z "$(bad_of "$before")$(replaced_key "$(number_of "$CURRENT")" "$before")" ]; then
    run_rollback "service keeps crashing ($(ended "$unit"))$(journal_hint "$unit")"
    return
  fi
  note "the service keeps crashing, and there is no working deployment to roll back to; restarting it in $RETRY_S s"
  sleep "$RETRY_S"
  start_members
}
