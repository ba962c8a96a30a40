/** The page's entry point: creates the shared state and renders the shell. */
import './older-browsers.ts';
import { render } from 'preact';
import { openAccess } from './access.ts';
import { openRoute } from './route.ts';
import { Shell } from './shell.tsx';
import { openStore } from './store.ts';
import { openTheme } from './theme.ts';
import './theme.css';
import './base.css';
import './controls.css';
import './access.css';

const theme = openTheme(window);
// Must precede `openRoute`, because it removes a token from the URL.
const access = openAccess(window);
const route = openRoute(window);
const store = openStore(window, access);

render(
  <Shell store={store} access={access} route={route} theme={theme} />,
  document.getElementById('page')!,
);
