/** To hand on: what is shown as an SVG that needs nothing else, and as text for programs that draw. */
import { useSignal } from "@preact/signals";
import { render, type VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { CopyButton, Switch } from "./buttons.tsx";
import { styleVariable } from "./screen.ts";

export interface Picture {
  readonly title: string;
  /** An `<svg>` with width and height. It gets a white ground, and the page's rules with `fill` or `stroke` that apply in it. */
  readonly drawing: VNode;
  /** The same in other languages, by their names. */
  readonly texts?: Readonly<Record<string, string>>;
}

/** Characters are those of the widest of the usual mono fonts: a picture is seen on other computers. */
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
  const ground = document.createElementNS(svg.namespaceURI, "g");
  render(
    <>
      <style>{inLightColours(rules.map(({ cssText }) => cssText).join("\n"))}</style>
      <rect width="100%" height="100%" fill="#fff" />
    </>,
    ground,
  );
  svg.prepend(ground);
  // XML has no way to write most control characters, or half of a surrogate pair.
  return new XMLSerializer().serializeToString(svg).replace(/(?!\n)[\p{Cc}\p{Cs}\ufffe\uffff]/gu, "\ufffd");
}

type Developed = Picture & { readonly svg: string };

function PictureDialog({ picture, onClose }: { readonly picture: Developed; readonly onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const { svg } = picture;
  const texts: Record<string, string> = { SVG: svg, ...picture.texts };
  const format = useSignal("SVG");
  const text = texts[format.value] ?? svg;
  const address = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  return (
    <dialog ref={dialog} aria-label="Picture for a document" onClose={onClose}>
      <div class="buttons">
        <div class="tabs">
          <Switch chosen={format} among={Object.fromEntries(Object.keys(texts).map((name) => [name, name]))} />
        </div>
        <CopyButton class="outlined" label={`Copy ${format.value}`} text={() => text} />
        {text === svg && (
          <a href={address} download={`${picture.title.replace(/\W+/g, "-")}.svg`}>
            Save as a file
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

/** Without `draw` there is nothing to be pictured. */
export function PictureButton({ draw }: { readonly draw?: () => Picture | Promise<Picture> }) {
  const picture = useSignal<Developed>();
  async function open() {
    const drawn = await draw?.();
    // Not in the dialog: Preact can't render one tree in the middle of another.
    picture.value = drawn && { ...drawn, svg: standalone(drawn.drawing) };
  }
  return (
    <>
      <button type="button" class="wide-only" disabled={!draw} onClick={open}>
        Picture
      </button>
      {picture.value && <PictureDialog picture={picture.value} onClose={() => (picture.value = undefined)} />}
    </>
  );
}
