/** Explains each guarantee of protocol.md, "Guarantees" to a first-time reader of a report. */

interface GuaranteeText {
  readonly name: string;
  readonly meaning: string;
  /** Where the diagram shows the violation. */
  readonly look: string;
}

const GUARANTEES: Readonly<Record<string, GuaranteeText>> = {
  S1: {
    name: 'mutual exclusion',
    meaning:
      'Two robots never hold a valid lease for the same pad at the same time, whatever faults occur.',
    look: 'The "Occupancy" lane shows both leases, with the overlap in red. Check how the second robot was admitted, and which earlier lease should have prevented it.',
  },
  S2: {
    name: 'one leader per epoch, and unique fencing tokens',
    meaning:
      "Each epoch has at most one leader, which issues at most one token per pad. A token from a pad controller has a higher counter than any leader's, so fencing tokens always distinguish old tokens from new ones.",
    look: 'The "Leaders" lane shows the leader of each epoch, and stars mark new tokens. Check the preceding votes for a robot that voted twice or forgot its vote.',
  },
  S3: {
    name: 'fencing tokens only increase',
    meaning:
      'Every admission to a pad has a higher fencing token than all earlier admissions, even after a restart.',
    look: 'The "Leases" lane shows the fencing token of each admission. Look for a member that restarted or lost its disk just before it granted a lease.',
  },
  S4: {
    name: 'stale messages have no effect',
    meaning:
      'A frame from an older epoch never changes what a newer epoch has decided, however late it arrives.',
    look: 'The colored line under each member shows its current epoch. Look for a frame that crosses from an older color to a newer one and was acted on.',
  },
  S5: {
    name: 'votes and admissions survive a restart',
    meaning:
      'A member that restarts remembers its votes and admissions. A member that has lost its disk takes part only as a new member.',
    look: "Gray gaps in a member's line show when it was down. Compare what it saved before the gap with what it sent afterward.",
  },
  S6: {
    name: 'no power without a lease',
    meaning:
      'A pad supplies power only while a lease is valid. A pad that reports a fault supplies no power and admits no robots.',
    look: 'The "Leases" lane shows when a robot was admitted, and the "Faults" lane shows when the pad had a fault. Check what the pad did when the lease ended or the fault began.',
  },
  S7: {
    name: 'members agree on the member list',
    meaning:
      'The member list changes one step at a time, and each step needs a majority of both the old and the new list. A member that has missed a step cannot lead or be admitted under the old list.',
    look: 'Search the transcript for "member list". Check which version each member was using, and which members had agreed to it.',
  },
  S8: {
    name: 'no robot is sent to an occupied pad',
    meaning:
      'Once a robot has reported that it is on a pad, and that report has had time to arrive, no other robot drives to the pad.',
    look: 'The "Faults" lane shows when the robot arrived on the pad. Look for its PRESENT frames after that, and check what the approaching robot did when it received one.',
  },
  S9: {
    name: 'a robot that must stop stays stopped',
    meaning:
      'A robot is commanded to stop if it has a drive fault, if its battery level is unknown, or if its level is critical and it is not queued for a pad. It is not commanded to move until the cause is gone, and it never docks on a pad that it does not fit.',
    look: 'The "Faults" lane shows when the cause began. Check the phases of the robot after that.',
  },
  S10: {
    name: 'the way is clear before a robot is sent',
    meaning:
      'No robot is sent to a pad or into a corridor while another one is in the way, even if that robot is off.',
    look: 'The "Faults" lane shows what happened to the robot on the pad. Look for the frame that wrongly reported its departure.',
  },
  L1: {
    name: 'every waiting robot gets a pad',
    meaning:
      "Once faults have ended, every waiting robot is admitted if it can reach the pad's controller or, for a pad without one, a majority of the robots.",
    look: 'Look at the time after the faults ended. Check which robots are waiting (thin bars above their lines), which robot has the token, and which member should act next but does not.',
  },
  L2: {
    name: 'overtaking is limited',
    meaning:
      'A request is overtaken at most queue.maxOvertakes times, however urgent the other requests are.',
    look: 'The "Queue" lane shows the token holder with the waiting robots below it. Check the position of the robot, and which robots are placed ahead of it.',
  },
  L3: {
    name: 'admissions resume after a crash',
    meaning:
      'If the leader, the token holder or both crash, admissions resume within a bounded time.',
    look: 'Look at the time after the faults ended. Check whether there is a leader and a token, and whether a robot is requesting the pad without getting an answer.',
  },
  L4: {
    name: 'charges finish',
    meaning:
      'An outage that the docked lease covers never interrupts a charge. Once faults have ended, no robot is interrupted three times in a row.',
    look: 'The "Occupancy" lane shows each charging session, and the transcript shows why the robot left. Check the lease renewals before that for an ENTER that got no ADMIT.',
  },
  L5: {
    name: 'a blocked pad raises an alarm',
    meaning:
      'A robot that fails to arrive, fails to leave or docks out of turn raises an alarm that identifies it, within a bounded time.',
    look: 'The "Faults" lane shows what happened to the robot. Look for its alarms in the transcript after that.',
  },
  L6: {
    name: 'batteries are actually charged',
    meaning:
      'Once faults have ended, every battery is charged. No robot repeatedly leaves a pad with a low battery, except to give way after a real gain, and a reported charging pause counts neither as a completed charge nor as a pad problem.',
    look: 'The battery charts show the true levels, and the transcript shows the levels that the robot reported. Compare them each time the robot leaves a pad.',
  },
  L7: {
    name: 'an empty pad serves again',
    meaning:
      'An empty pad admits a waiting robot within a bounded time, or an alarm asks an operator to release it.',
    look: 'Look at the refusals of the pad, and at the PRESENT and DOCKING frames that name the robot for which it waits.',
  },
  L8: {
    name: 'the gateway reaches its members',
    meaning:
      'While the radio loses no frame between them by itself, the gateway shows a running member as online, and gets a reply to every command.',
    look: 'Look for collisions, and for frames that the duty cycle has held back.',
  },
  crash: {
    name: 'internal error',
    meaning:
      'No guarantee was violated, but the run could not continue. For example, the code threw an exception, or an endless loop stopped simulated time.',
    look: 'If the error message has a stack trace, it shows the location in the code. The last lines of the transcript show the events that led to the error.',
  },
};

export function explainGuarantee(guarantee: string): GuaranteeText {
  return (
    GUARANTEES[guarantee] ?? {
      name: guarantee,
      meaning: `The run violated guarantee ${guarantee}.`,
      look: 'The red line marks when the violation was detected.',
    }
  );
}
