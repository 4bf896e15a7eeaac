using System.CommandLine;
using Massif.Admin;
using Massif.Events;
using Massif.Get.Recognition;

namespace Massif.Cli;

/// <summary>Reads log lines and translates them as an edge does.</summary>
internal static class LineInput
{
    /// <summary>Makes the option that names the program whose own log the lines are.</summary>
    public static Option<string?> AppOption() => new("--app")
    {
        Description = "Treat the lines as this application's log, without syslog headers, like the app setting of a files input.",
        HelpName = "NAME",
    };

    /// <summary>Reads to the end of the input, and calls <paramref name="take"/> whenever the draft has the next event.</summary>
    public static void Read(Stream input, EventTranslator translator, EventDraft draft, Action take, string app = "")
    {
        using var reader = new LogReader(input, translator, app: app) { Draft = draft };
        while (reader.Read()) take();
    }
}
