export { mongodbReader } from "./mongodb-reader.ts";
