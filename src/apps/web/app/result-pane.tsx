/**
 * The playground's result pane. It can replace the verdict with a notice, or the verdict's second line with the
 * progress.
 */
import type { ReadonlySignal } from "@preact/signals";
import { useComputed } from "@preact/signals";
import type { NoVerdict } from "../checking/protocol.ts";
import { LocationLink, ShowLocation, VerdictSymbol } from "../result/components.tsx";
import { Result } from "../result/result.tsx";
import { LevelBars, Space } from "../space/space.tsx";
import type { PageSession } from "./session.ts";
import { fileName } from "./workspace.ts";

interface Props {
  readonly session: PageSession;
  /** Whether reloading the page would enable more CPU cores. */
  readonly canIsolate: ReadonlySignal<boolean>;
}

/** A button that disappears when pressed, and moves the focus to the Stop button. */
function StartButton({ label, start }: { readonly label: string; start(): void }) {
  const press = () => {
    document.getElementById("check")?.focus();
    start();
  };
  return (
    <button type="button" class="outlined" onClick={press}>
      {label}
    </button>
  );
}

function Status({ session: { live }, canIsolate }: Props) {
  const cores = crossOriginIsolated ? navigator.hardwareConcurrency : 1;
  return (
    <p class="progress soft" aria-live="off">
      <span>{live.status.value}</span>
      {canIsolate.value && (
        <button type="button" class="link" title="Reloads the page" onClick={() => location.reload()}>
          use all cores
        </button>
      )}
      <span>{cores === 1 ? "1 core" : `${cores} cores`}</span>
    </p>
  );
}

function Notice({ session: { live, showLocation }, notice }: Pick<Props, "session"> & { readonly notice: NoVerdict }) {
  const { title, isError, place, aside, detail } = notice;
  return (
    <>
      <div class="headline">
        <h1>
          {isError && <VerdictSymbol tone="bad" />}
          {title}
        </h1>
        <ShowLocation.Provider value={(lines) => showLocation(lines, true)}>
          <LocationLink place={place} />
        </ShowLocation.Provider>
        <span class="soft">{aside}</span>
      </div>
      {isError ? <pre tabIndex={0}>{detail}</pre> : <p class="soft">{detail}</p>}
      {live.permission.value === "none" && <StartButton label="Run this model" start={live.run} />}
      {!isError && live.permission.value === "limited" && (
        <StartButton label="Run without limits" start={() => live.run("full")} />
      )}
    </>
  );
}

const Mismatch = ({ session: { live } }: Pick<Props, "session">) => (
  <>
    <div class="headline">
      <h1>
        <VerdictSymbol tone="open" />
        {live.mismatch.value?.title}
      </h1>
    </div>
    <p class="soft">{live.mismatch.value?.detail}</p>
    <StartButton label="Show this result" start={() => (live.mismatch.value = undefined)} />
  </>
);

export function ResultPane(props: Props) {
  const { live, workspace, showLocation } = props.session;
  const { reader, explorer, notice } = live;
  // The statistics change five times a second; only `Status` should re-render for them.
  const showsProgress = useComputed(() => live.status.value !== undefined).value;
  const hasSpace = live.shown.value?.hasSpace;
  const waiting = !reader.result.value && (
    <div class="headline">
      <h1>Checking {fileName(workspace.model.value.path)}</h1>
    </div>
  );
  const isCutShort = live.permission.value === "limited" && reader.result.value?.tone === "open";
  return (
    <Result
      reader={reader}
      onLocation={showLocation}
      notice={
        notice.value ? (
          <Notice session={props.session} notice={notice.value} />
        ) : live.mismatch.value ? (
          <Mismatch session={props.session} />
        ) : (
          waiting
        )
      }
      status={showsProgress && <Status {...props} />}
      tools={isCutShort && <StartButton label="Run without limits" start={() => live.run("full")} />}
      states={hasSpace && <Space explorer={explorer} />}
      onTakeOver={hasSpace ? explorer.takeOver : undefined}
      levels={hasSpace && <LevelBars explorer={explorer} />}
    />
  );
}
