/** The releases before the newest one, which newest-release.test.ts covers. */

import { OLDER_RELEASES, testReleases } from './release-suite.ts';

testReleases(OLDER_RELEASES);
