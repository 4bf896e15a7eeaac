using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Benchmarks;

/// <summary>One query, as a user of each program would write it.</summary>
/// <param name="Name">The name in rows.</param>
/// <param name="Text">The query for Massif.</param>
/// <param name="LogsQl">The query for VictoriaLogs.</param>
internal sealed record LogQuery(string Name, string Text, string LogsQl)
{
    /// <summary>Gets the queries for <see cref="StructuredLines"/>.</summary>
    public static IReadOnlyList<LogQuery> Structured { get; } =
    [
        Count("count a range of integers", "labels.size:>80000", "size:>80000"),
        Count("count a value", "labels.account:user1234", "account:=user1234"),
        new("top ten routes", "* | top 10 labels.route | fields - percent", "* | top 10 by (route)"),
        new(
            "top ten accounts with errors",
            "log.level:error | top 10 labels.account | fields - percent",
            "level:=error | top 10 by (account)"),
        new(
            "total size by method",
            "* | stats sum(labels.size) as total by labels.method | sort labels.method",
            "* | stats by (method) sum(size) as total | sort by (method)"),
    ];

    /// <summary>Returns the queries for a load of <see cref="VariedLines"/>.</summary>
    /// <remarks>
    /// The last two avoid all paths and all addresses, whose numbers exceed Massif's limits for exact results. VictoriaLogs parses
    /// only the syslog header, so it selects by stream and phrase, and extracts the value from the remaining lines.
    /// </remarks>
    public static IReadOnlyList<LogQuery> Mixed(PreparedLoad load)
    {
        // With three digits at its end, it is not the start of another address.
        var address = Regex.Match(Encoding.UTF8.GetString(load.Read().First().Bytes.Span), @"(?<=SRC=)[\d.]+\.\d{3}(?= )").Value;
        return
        [
            Count("count a user name", "user1234", "user1234"),
            Count("count a frequent word", "password", "password"),
            Count("count a rare address", address, $"\"{address}\""),
            Count("count a port", "destination.port:8080", "\"DPT=8080\""),
            Count("count a regular expression", "/after 4[0-9]+ ms/", "~\"after 4[0-9]+ ms\""),
            new(
                "top ten paths with server errors",
                "http.response.status_code:500 | top 10 url.path | fields - percent",
                """{app_name="nginx"} 'HTTP/1.1" 500' | extract '] "<_> <path> ' | top 10 by (path)"""),
            new(
                "distinct ports of failed logins",
                "process.name:sshd event.outcome:failure | stats dc(source.port)",
                """{app_name="sshd"} "Failed password" | extract " port <port> " | stats count_uniq(port)"""),
        ];
    }

    private static LogQuery Count(string name, string filter, string logsQl) =>
        new(name, $"{filter} | stats count()", $"{logsQl} | count()");
}
