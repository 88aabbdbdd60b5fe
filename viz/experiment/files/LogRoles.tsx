/** What `diagnose` says of the logs of servers. Where no story agrees with them, their roles on a timeline stand in for the picture. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { chartFromLink, chartRoles, type RoleChart } from '../../../apps/diagnose/logs/roleChart.ts';
import type { Lab } from '../../state/lab.ts';
import './logRoles.css';

export function Diagnosis({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.files;
  const language = lab.language.value;
  const link = lab.logs.value;
  const chart = useMemo(() => chartFromLink(link), [link]);
  if (chart === null) return <p role="alert">{own.badLogsLink}</p>;
  const { verdict, advice = [], sentences, zeroAt } = chart;
  const items = (all: RoleChart['sentences']) =>
    all.map((text, index) => <li key={index}>{text[language]}</li>);
  return (
    <section class="diagnosis">
      <h2>{verdict[language]}</h2>
      {advice.length === 0 ? null : <ul class="advice">{items(advice)}</ul>}
      <details open={zeroAt === undefined}>
        <summary>{own.fromLogs}</summary>
        <ul>{items(sentences)}</ul>
      </details>
      {zeroAt === undefined ? null : (
        <p id="clock">{own.clock({ time: clock({ fromAt: zeroAt }, Math.round(lab.us.value / 1_000)) })}</p>
      )}
    </section>
  );
}

export function LogRoles({ lab }: { readonly lab: Lab }): JSX.Element {
  const link = lab.logs.value;
  const chart = useMemo(() => chartFromLink(link), [link]);
  return (
    <div class="stage logRoles">
      <div class="column narrative" tabIndex={0}>
        <Diagnosis lab={lab} />
      </div>
      {chart === null ? null : <Roles lab={lab} chart={chart} />}
    </div>
  );
}

function Roles({ lab, chart }: { readonly lab: Lab; readonly chart: RoleChart }): JSX.Element {
  const own = lab.words.value.rooms.files;
  return (
    <div class="column shown">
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
const clock = ({ fromAt }: Pick<RoleChart, 'fromAt'>, ms: number): string =>
  new Date(fromAt + ms)
    .toISOString()
    .slice(fromAt < DAY_MS ? 11 : 0, 21)
    .replace('T', ' ');
