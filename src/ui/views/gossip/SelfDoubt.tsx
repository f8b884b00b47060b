/** Lifeguard's awareness score of one engine as seven small marks. */
const MOST = 7;

export function SelfDoubt({ score }: { readonly score: number }) {
  const text =
    score === 0
      ? 'Trusts itself: others have 1 s to answer.'
      : `Doubts itself, ${score} of ${MOST}: others have ${score + 1} s to answer before it accuses them.`;
  return (
    <span className="doubt" role="img" aria-label={text} title={text}>
      {score === 0
        ? 'none'
        : Array.from({ length: MOST }, (_, i) => <i key={i} data-on={i < score} />)}
    </span>
  );
}
