# An update that the member has received over MQTT (docs/reference/update-over-mqtt.md). The member is nobody's confidant: what lies in its
# folder is copied to where it can't reach it, without links and devices, and only then looked at.
#
# What comes of it stands in update-result, which the member reads and tells: order, phase, deployment, reason. While the
# phase is `checking` nothing was changed yet, and after a power cut the member asks once more. From `trial` on the serial
# is spent, and the verdict of the trial is that of the update.
# shellcheck shell=sh disable=SC2154 # Variables of `slots`.

UPDATE=$STATE/update
TAKEN=$OPT/.update
MOST_UPDATE_BYTES=1000000000
UPDATE_RESULT=$OPT/update-result
# Of the order that was taken last: none that is not above it is ever taken again.
UPDATE_SERIAL=$OPT/update-serial

run_take_update() {
  [ -e "$UPDATE/ready" ] || return 0
  rm -rf "$TAKEN"
  (umask 077 && mkdir "$TAKEN")
  order=''
  # Read with the rights of the member, so that nothing is had by a link that it couldn't have itself.
  as_member tar -c -f - -C "$UPDATE" . | head -c "$MOST_UPDATE_BYTES" |
    tar -x -f - -C "$TAKEN" --no-same-owner --no-same-permissions >&2 || true
  as_member rm -rf "$UPDATE/ready"
  find "$TAKEN" ! -type f ! -type d -delete
  ended=0
  take_verified || ended=1
  rm -rf "$TAKEN"
  return "$ended"
}

# The release that runs knows how an update is signed, and the configuration by whom.
take_verified() {
  if ! "$CURRENT/release/bin/roost" update-verify "$TAKEN" -c "$CURRENT/etc/swarm.yaml" --last "$UPDATE_SERIAL" \
    >"$TAKEN/said" 2>"$TAKEN/why"; then
    order=$(get order "$TAKEN/said")
    refuse_update
    return 1
  fi
  order=$(get order "$TAKEN/said")
  id=$(get release "$TAKEN/said")
  update_is checking
  if ! tar -c -f - -C "$TAKEN/release" . | "$GUARD/slots" receive "$id" 2>"$TAKEN/why" ||
    ! number=$(deploy_update 2>"$TAKEN/why"); then
    refuse_update
    return 1
  fi
  # An order whose serial is not kept could be taken once more.
  if ! get serial "$TAKEN/said" | replace "$UPDATE_SERIAL" 2>"$TAKEN/why"; then
    refuse_update
    return 1
  fi
  update_is trial "$number"
  "$GUARD/slots" try "$number" 2>"$TAKEN/why" && return
  # Either it was not well, which the trial tells, or there was none.
  case $(result) in
    trial | "rolled-back $number"*) ;;
    *) refuse_update ;;
  esac
  return 1
}

# Only what update-verify printed decides, since the member may have left a folder named `program`.
deploy_update() {
  if [ "$(get program "$TAKEN/said")" = yes ]; then
    tar -c -f - -C "$TAKEN/program" . | "$GUARD/slots" deploy "$id" --program
  else
    "$GUARD/slots" deploy "$id" --keep-etc
  fi
}

# With the last line of what went wrong.
refuse_update() {
  why=$(grep -v '^ *$' "$TAKEN/why" | tail -n 1 | sed 's/^[a-z]*: //')
  note "update rejected: $(plain "$why")"
  update_is refused '' "$why"
}

update_is() {
  printf '%s\n' "order=$order" "phase=$1" "deployment=${2:-}" "reason=$(plain "${3:-}")" | replace "$UPDATE_RESULT"
}
