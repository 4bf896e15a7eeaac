using System.Text.Json.Serialization;
using Massif.Get.Ossim;

namespace Massif.Cli;

/// <summary>A line of <c>massif get parsers --json</c>.</summary>
internal sealed record ListedParser(
    string Parser, int Version, string Dataset, IEnumerable<string>? Applications, int Examples, string File, ListedPlugin? Plugin);

/// <summary>How much of an OSSIM plugin is used.</summary>
internal sealed record ListedPlugin(IEnumerable<string> PluginId, int Sections, int UsedSections, IEnumerable<ListedNote> Notes)
{
    public static ListedPlugin Of(OssimPlugin plugin) => new(
        plugin.Ids, plugin.Sections, plugin.UsedSections,
        plugin.Notes.Select(note => new ListedNote(note.Line, note.Section, note.Effect, note.Reason)));
}

/// <summary>Why a section of a plugin is not used in full.</summary>
internal sealed record ListedNote(int Line, string Section, string Effect, string Reason);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(ListedParser))]
internal sealed partial class ListedParserJson : JsonSerializerContext;
