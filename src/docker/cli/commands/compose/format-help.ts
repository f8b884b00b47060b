/** Help text for `--format`, as worded by the docker/cli version that Compose was built with. */
const format = (address: string) => `Format output using a custom template:
'table':            Print output in table format with column headers (default)
'table TEMPLATE':   Print output in table format using the given Go template
'json':             Print in JSON format
'TEMPLATE':         Print output using the given Go template.
Refer to ${address} for more information about formatting output with templates`;

export const LIST_FORMAT = format('https://docs.docker.com/go/formatting/');
export const STATS_FORMAT = format('https://docs.docker.com/engine/cli/formatting/');
