/** Exports the current view as a self-contained SVG, or as source text for diagram tools. */
import { useSignal } from "@preact/signals";
import { render, type VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { CopyButton, Switch } from "./buttons.tsx";
import { styleVariable } from "./screen.ts";

export interface Picture {
  readonly title: string;
  /**
   * An `<svg>` with a width and height. The export adds a white background and the page's `fill` and `stroke` rules
   * that apply to it.
   */
  readonly drawing: VNode;
  /** The same diagram in text formats, by format name. */
  readonly texts?: Readonly<Record<string, string>>;
}

/** The character width is that of the widest common monospace font, since the export is viewed on other computers. */
export const pictureScale = { width: 900, character: 7.25 };

const inLightColours = (css: string): string =>
  css.replace(/var\((--[\w-]+)\)/g, (_, name) => styleVariable(name).replace(/^\s*light-dark\(([^,]+),.*/, "$1"));

function standalone(drawing: VNode): string {
  const holder = document.createElement("div");
  render(drawing, holder);
  const svg = holder.firstElementChild!;
  const rules = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter(
      (rule) =>
        rule instanceof CSSStyleRule && /fill|stroke/.test(rule.cssText) && svg.querySelector(rule.selectorText),
    );
  const background = document.createElementNS(svg.namespaceURI, "g");
  render(
    <>
      <style>{inLightColours(rules.map(({ cssText }) => cssText).join("\n"))}</style>
      <rect width="100%" height="100%" fill="#fff" />
    </>,
    background,
  );
  svg.prepend(background);
  // XML cannot represent most control characters or lone surrogates.
  return new XMLSerializer().serializeToString(svg).replace(/(?!\n)[\p{Cc}\p{Cs}\ufffe\uffff]/gu, "\ufffd");
}

type RenderedPicture = Picture & { readonly svg: string };

function PictureDialog({ picture, onClose }: { readonly picture: RenderedPicture; readonly onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const { svg } = picture;
  const texts: Record<string, string> = { SVG: svg, ...picture.texts };
  const format = useSignal("SVG");
  const text = texts[format.value] ?? svg;
  const address = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  return (
    <dialog ref={dialog} aria-label="Export diagram" onClose={onClose}>
      <div class="buttons">
        <div class="tabs">
          <Switch chosen={format} among={Object.fromEntries(Object.keys(texts).map((name) => [name, name]))} />
        </div>
        <CopyButton class="outlined" label={`Copy ${format.value}`} text={() => text} />
        {text === svg && (
          <a href={address} download={`${picture.title.replace(/\W+/g, "-")}.svg`}>
            Download
          </a>
        )}
        <button type="button" class="outlined" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </div>
      <section class="preview" aria-label="Preview" tabIndex={0}>
        {text === svg ? <img alt={picture.title} src={address} /> : <pre>{text}</pre>}
      </section>
    </dialog>
  );
}

/** The button is disabled without `draw`. */
export function PictureButton({ draw }: { readonly draw?: () => Picture | Promise<Picture> }) {
  const picture = useSignal<RenderedPicture>();
  async function open() {
    const drawn = await draw?.();
    // Render here and not in the dialog, because Preact cannot render one tree while it renders another.
    picture.value = drawn && { ...drawn, svg: standalone(drawn.drawing) };
  }
  return (
    <>
      <button type="button" class="wide-only" disabled={!draw} onClick={open}>
        Export
      </button>
      {picture.value && <PictureDialog picture={picture.value} onClose={() => (picture.value = undefined)} />}
    </>
  );
}
