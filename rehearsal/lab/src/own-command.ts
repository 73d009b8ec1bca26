/** Command name to use in hints. npm sets the variable for `npx holdfast` and `npm start`. Elsewhere, npx would try to download the package. */
export const ownCommand = process.env["npm_command"] === undefined ? "holdfast" : "npx holdfast";
