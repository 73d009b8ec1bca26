apiVersion: v2
name: ratings
description: "The application ratings of the fleet ratings. Rendered by holdfast: change the fleet file instead of this chart."
type: application
version: "0.1.0"
kubeVersion: ">=1.30.0-0"
