/** The roles of servers on a timeline, as their logs show them. It stands in for a run where no story agrees with the logs. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { chartFromLink, chartRoles, type RoleChart } from '../../../scenarios/analysis/logs/roleChart.ts';
import type { Lab } from '../../app/lab.ts';
import './logRoles.css';

export function LogRoles({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.files;
  const language = lab.language.value;
  const link = lab.logs.value;
  const chart = useMemo(() => chartFromLink(link), [link]);
  if (chart === null) return <p role="alert">{own.badLogsLink}</p>;
  return (
    <div class="cardPage logRoles">
      <h2>{chart.verdict[language]}</h2>
      <p class="quiet">{own.rolesOnly}</p>
      <dl>
        {chart.tracks.map(({ name, bars }, index) => (
          <Track
            key={index}
            chart={chart}
            name={own.logOf({ name })}
            bars={bars.map((bar) => ({ ...bar, label: bar.role.toUpperCase() }))}
          />
        ))}
        <Track
          chart={chart}
          name={own.noWrites}
          bars={chart.outages.map((outage) => ({ ...outage, role: 'outage', label: own.noWrites }))}
        />
      </dl>
      <p class="axis quiet">
        <span>{clock(chart, 0)}</span>
        <span>{clock(chart, chart.lastedMs)}</span>
      </p>
      <p class="key">
        {chartRoles.map((role) => (
          <span key={role}>
            <i class={role} /> {role.toUpperCase()}
          </span>
        ))}
      </p>
      <ul>
        {chart.sentences.map((sentence, index) => (
          <li key={index}>{sentence[language]}</li>
        ))}
      </ul>
    </div>
  );
}

interface TrackProps {
  readonly chart: RoleChart;
  readonly name: string;
  readonly bars: readonly {
    readonly role: string;
    readonly label: string;
    readonly from: number;
    readonly to: number;
  }[];
}

function Track({ chart, name, bars }: TrackProps): JSX.Element {
  const percent = (ms: number): string => `${(100 * ms) / Math.max(1, chart.lastedMs)}%`;
  return (
    <>
      <dt>{name}</dt>
      <dd>
        {bars.map(({ role, label, from, to }, index) => {
          const title = `${label} ${clock(chart, from)} – ${clock(chart, to)}`;
          return (
            <i
              key={index}
              class={role}
              role="img"
              title={title}
              style={{ left: percent(from), width: percent(to - from) }}
            />
          );
        })}
      </dd>
    </>
  );
}

const DAY_MS = 86_400_000;

/** Lines without a date are on the first day of 1970. */
const clock = ({ fromAt }: RoleChart, ms: number): string =>
  new Date(fromAt + ms)
    .toISOString()
    .slice(fromAt < DAY_MS ? 11 : 0, 21)
    .replace('T', ' ');
