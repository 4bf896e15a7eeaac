using System.Text;
using static System.FormattableString;

namespace Massif.Benchmarks;

/// <summary>OSSIM plug-ins for made-up devices, and lines that are spread evenly over their sections.</summary>
internal static class GeneratedPlugins
{
    /// <summary>The number of plug-ins.</summary>
    public const int Count = 100;

    private const int LinesPerBlock = 400;

    private static readonly string[] Actions =
        ["accepted", "denied", "dropped", "expired", "locked", "opened", "closed", "renewed", "reset", "throttled"];

    /// <summary>Writes the plug-ins, each with one section for each action.</summary>
    public static void Write(string directory)
    {
        Directory.CreateDirectory(directory);
        for (var device = 0; device < Count; device++)
        {
            var sections = Actions.Select((action, number) => Invariant($$"""
                [{{number:D2}} - {{action}}]
                event_type=event
                regexp=appliance{{device:D3}}\[\d+\]: session {{action}} for (?P<user>\S+) from (?P<src>[\d.]+):(?P<port>\d+)
                plugin_sid={{number + 1}}
                username={$user}
                src_ip={$src}
                src_port={$port}
                """));
            File.WriteAllLines(
                Path.Combine(directory, Invariant($"appliance{device:D3}.cfg")),
                [Invariant($"[DEFAULT]\nplugin_id={9000 + device}\n[config]\ntype=detector\nsource=log"), .. sections]);
        }
    }

    /// <summary>Generates lines with the current time.</summary>
    public static IEnumerable<LineBlock> Lines(int count)
    {
        var (random, now) = (new Random(1), DateTime.UtcNow);
        return Enumerable.Range(0, count).Select(_ => Line()).Chunk(LinesPerBlock)
            .Select(lines => new LineBlock(Encoding.ASCII.GetBytes(string.Concat(lines)), lines.Length));

        string Line()
        {
            var (device, action) = (random.Next(Count), Actions[random.Next(Actions.Length)]);
            return Invariant($"<134>{now:MMM} {now.Day,2} {now:HH:mm:ss} host{device} appliance{device:D3}[{random.Next(1, 65_536)}]: ")
                + Invariant($"session {action} for user{random.Next(VariedLines.Users)} from {random.Next(11, 100)}.{random.Next(256)}.")
                + Invariant($"{random.Next(256)}.{random.Next(1, 255)}:{random.Next(1_024, 65_536)}\n");
        }
    }
}
