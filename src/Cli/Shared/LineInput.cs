using System.CommandLine;
using Massif.Events;
using Massif.Get.Recognition;

namespace Massif.Cli;

/// <summary>Reads log lines and translates them as an edge does.</summary>
internal static class LineInput
{
    /// <summary>Makes the option that names the program whose own log the lines are.</summary>
    public static Option<string?> AppOption() => new("--app")
    {
        Description = "Read the lines as the own log of this program, without syslog headers, as app of a files input does.",
        HelpName = "NAME",
    };

    /// <summary>Reads to the end of the input, and calls <paramref name="take"/> whenever the draft has the next event.</summary>
    public static void Read(Stream input, EventTranslator translator, EventDraft draft, Action take, string app = "")
    {
        using var reader = new LogReader(input, translator, app: app) { Draft = draft };
        while (reader.Read()) take();
    }
}
