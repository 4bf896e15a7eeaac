using System.Globalization;
using System.Text;

namespace Massif.Benchmarks;

/// <summary>Generates JSON logs with 14 fields: names, integers, a decimal, an address, an ID, a boolean and a nested object.</summary>
internal static class StructuredLines
{
    private const int LinesPerBlock = 4_000;

    private static readonly string[] Levels = [.. Enumerable.Repeat("info", 8), "warn", "error"];
    private static readonly string[] Steps = ["queued", "started", "retried", "finished", "archived"];
    private static readonly string[] Apps = ["orders", "items", "carts", "invoices", "reviews", "shipments", "offers", "stores"];
    private static readonly string[] Methods = ["GET", "GET", "GET", "GET", "GET", "POST", "PUT", "DELETE"];
    private static readonly int[] Statuses = [200, 200, 200, 200, 200, 200, 204, 301, 304, 403, 404, 500];
    private static readonly string[] Booleans = ["true", "false"];

    /// <summary>Returns the same objects on every call.</summary>
    /// <param name="events">The number of lines.</param>
    /// <param name="isSyslog">Whether each has a syslog header. Otherwise its time and host are fields.</param>
    public static IEnumerable<LineBlock> Generate(long events, bool isSyslog)
    {
        var (random, text, invariant) = (new Random(1), new StringBuilder(), CultureInfo.InvariantCulture);
        for (var left = events; left > 0; left -= LinesPerBlock, text.Clear())
        {
            var (lines, now) = ((int)Math.Min(left, LinesPerBlock), TimeProvider.System.GetUtcNow());
            var header = string.Create(invariant, $"<134>{now:MMM} {now.Day,2} {now:HH:mm:ss} ");
            var second = now.ToString("s", invariant);
            var (before, after) = isSyslog ? (header, " api: {") : ($"{{\"_time\":\"{second}Z\",\"host\":\"", "\",");
            for (var i = 0; i < lines; i++)
            {
                text.Append(
                    invariant,
                    $"{before}host{random.Next(VariedLines.Hosts)}{after}\"level\":\"{Pick(Levels)}\",\"msg\":\"request {Pick(Steps)}\","
                    + $"\"app\":\"{Pick(Apps)}\",\"method\":\"{Pick(Methods)}\",\"route\":\"/v1/r{random.Next(40)}\","
                    + $"\"status\":{Pick(Statuses)},\"size\":{random.Next(90_000)},\"took_ms\":{random.Next(1_000)}.{random.Next(1, 10)},"
                    + $"\"account\":\"user{random.Next(VariedLines.Users)}\","
                    + $"\"peer\":\"{random.Next(11, 100)}.{random.Next(256)}.{random.Next(256)}.{random.Next(1, 255)}\","
                    + $"\"trace\":\"{random.NextInt64():x16}\",\"cached\":{Pick(Booleans)},"
                    + $"\"node\":{{\"zone\":\"eu-{random.Next(4)}\",\"shard\":{random.Next(16)}}}}}\n");
            }

            yield return new(Encoding.UTF8.GetBytes(text.ToString()), lines);
        }

        T Pick<T>(T[] values) => values[random.Next(values.Length)];
    }
}
