/** Entry point of the page that is one file: the page and its worker have most of their code in common. */
import '../../look/page.css';
import '../../look/panels.css';
import '../../timeline/transport.css';
import '../layout.css';

if (typeof document !== 'undefined' && location.hash === '') {
  // What `zablab view --export` has written.
  const meta = document.querySelector<HTMLMetaElement>('meta[name="zablab-address"]');
  if (meta !== null) history.replaceState(null, '', meta.content);
}
await (typeof document === 'undefined' ? import('../../worker/worker.ts') : import('../main.tsx'));
