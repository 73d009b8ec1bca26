# shellcheck shell=bash
FLEET_STORES=()
# Space-separated names of the stores that an operator runs (from databases/) instead of holdfast. Default: none.
operated_stores="${HOLDFAST_OPERATED_STORES:-}"
# Azure Pipelines passes an unset variable as the literal text $(NAME).
case "$operated_stores" in \$\(*) operated_stores="" ;; esac
for each in $operated_stores; do
  case " ${FLEET_STORES[*]} " in *" $each "*) ;; *) refuse "HOLDFAST_OPERATED_STORES contains $each, which isn't a store of this fleet. Its stores are: ${FLEET_STORES[*]}" ;; esac
done
operated() { case " $operated_stores " in *" $1 "*) return 0 ;; esac; return 1; }
