/** Explains each guarantee of protocol.md section 2 to a first-time reader of a report. */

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
      'At no instant may two robots believe that they may stand on the same pad, whatever faults there are.',
    look: 'The lane "as believed" shows both beliefs, with the overlap in red. Look at how the second robot got its admission, and which lease of the acceptors should have stood against it.',
  },
  S2: {
    name: 'one leader in each epoch, and no two tokens with the same fence',
    meaning:
      "An epoch has at most one leader, who makes at most one token for each pad. A token that a controller issues has a counter above any leader's, so fences tell the old from the new.",
    look: 'The lane "Leaders" shows who led in which epoch, and stars mark new tokens. Look at the votes before: who voted twice, or forgot a vote?',
  },
  S3: {
    name: 'fences only grow',
    meaning:
      'Every entry has a higher fence than all entries that the pad has admitted before, also after the pad has started again.',
    look: 'The lane "Leases" names the fence of each admission. Look for an acceptor that started again, or lost its disk, just before.',
  },
  S4: {
    name: 'the old changes nothing',
    meaning:
      'A frame of an older epoch changes nothing that a newer epoch has settled, however late it comes.',
    look: 'The coloured line under each member is the epoch that it lives in. Look for a frame that crosses from an old colour into a new one, and was obeyed.',
  },
  S5: {
    name: 'promises outlive a restart',
    meaning:
      'A member that starts again remembers its votes and admissions. One that has lost its disk takes part only as a new member.',
    look: 'Grey gaps in the line of a member are the time when it was down. Look at what it wrote to disk before the gap, and at what it said after it.',
  },
  S6: {
    name: 'power only where it belongs',
    meaning:
      'A pad gives power only under a live lease and not beyond its end; a pad that is not safe to use gives none, and admits nobody.',
    look: 'The lane "Leases" shows when somebody was admitted, and the lane of the faults when the pad was broken. Look at what the pad did at the end of the lease, or when it broke.',
  },
  S7: {
    name: 'one roster',
    meaning:
      'Who belongs to the swarm changes one step at a time, each agreed to by most robots before it and most after it; whoever has missed a step neither leads nor enters by the older list.',
    look: 'Look for lines that say "goes by version": who went by which one, and who had agreed to it before?',
  },
  S8: {
    name: 'no robot is sent to an occupied pad',
    meaning:
      'Once a robot has reported that it stands on a pad, and a frame has had the time to arrive, no other robot drives there.',
    look: 'The lane of the faults shows when the robot came onto the pad. Look for its PRESENT frames after that, and at what the approaching robot did when it heard one.',
  },
  S9: {
    name: 'a stop holds',
    meaning:
      'A robot with a drive fault, an unknown battery level, or a critical one outside a queue is told to stop, and is not told to move until the cause is gone.',
    look: 'The lane of the faults shows when the cause began. Look at the phases of the robot after that.',
  },
  L1: {
    name: 'everybody is served',
    meaning:
      'When the faults have stopped and most robots and the pad can hear each other, every robot that waits gets its turn.',
    look: 'Everything before the heal may have gone wrong; look at the time after it. Who waits (thin bars over the lines), where is the token, and who could move things on but does not?',
  },
  L2: {
    name: 'nobody is overtaken for ever',
    meaning: 'A request is overtaken only a set number of times, however urgent the others are.',
    look: 'The lane "Token, queue" shows the queue under its holder. Look at where the robot stands in it, and who is put before it.',
  },
  L3: {
    name: 'admissions go on after a crash',
    meaning:
      'When the leader, the holder of the token or both have crashed, admissions go on within a known time.',
    look: 'Look at the time from the heal to the end: is there a leader, is there a token, and who asks the pad without an answer?',
  },
  L4: {
    name: 'charges finish',
    meaning:
      'No outage that the docked lease covers interrupts a charge, and once faults stop no robot is interrupted three times in a row.',
    look: 'The lane "as believed" shows each stay on the pad, and its last line in the transcript gives the reason for leaving. Look at the renewals before it: which ENTER got no ADMIT?',
  },
  L5: {
    name: 'a blocked pad has an alarm',
    meaning:
      'A robot that does not arrive, does not leave, or stands on a pad without a turn raises an alarm that names it, within a known time.',
    look: 'The lane of the faults shows what happened to the robot. Look for its alarms in the transcript after that.',
  },
  L6: {
    name: 'robots really get charged',
    meaning:
      'Once faults stop, every battery is charged. No robot keeps leaving a pad with a low battery, and a reported pause neither completes a charge nor blames the pad.',
    look: 'The batteries in the report are the true levels, and the transcript has the believed ones. Compare them at each exit of the robot.',
  },
  crash: {
    name: 'the code itself failed',
    meaning:
      'No promise was broken: the code threw an error, or time stood still because the same things happened over and over.',
    look: 'The words of the failure name the place in the code. The last lines of the transcript are what led there.',
  },
};

export function explainGuarantee(promise: string): GuaranteeText {
  return (
    GUARANTEES[promise] ?? {
      name: promise,
      meaning: `The run had to keep the promise ${promise}, and did not.`,
      look: 'The red line marks the moment at which it was seen.',
    }
  );
}
