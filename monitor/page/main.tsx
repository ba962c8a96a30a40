/** The page's entry point: creates the shared state and renders the shell. */
import './older-browsers.ts';
import { render } from 'preact';
import { openRoute } from './route.ts';
import { Shell } from './shell.tsx';
import './theme.css';
import './base.css';
import './controls.css';
import './access.css';

// The address is read only now, because access.ts removes a token from it while loading.
render(<Shell route={openRoute()} />, document.getElementById('page')!);
