/** A text file that the build puts into a script. */
declare module '*.txt' {
  const text: string;
  export default text;
}
