using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Mis.Edge.Processing.Parsers;

/// <summary>The answer of an edge to the question for its parsers.</summary>
/// <param name="Parsers">Those in use: first those in code, then those in files, in the order in which they are tried.</param>
/// <param name="Refused">Why the files in its directory are not used; empty if they are.</param>
public sealed record ParserPage(IReadOnlyList<ParserEntry> Parsers, IReadOnlyList<string> Refused)
{
    /// <summary>The path at the telemetry address of an edge.</summary>
    public const string Path = "/parsers";

    /// <summary>Returns the answer for a set.</summary>
    public static ParserPage Of(ParserSet parsers, IReadOnlyList<string> refused)
    {
        var code = ParserSet.InCode.Select(one => new ParserEntry(one.Parser.Name!.Text, one.Parser.Version, one.Dataset.Text, ""));
        var entries = parsers.Files.Select(one => new ParserEntry(one.Parser.Name!.Text, one.Parser.Version, one.Dataset.Text, one.File));
        return new([.. code, .. entries], refused);
    }

    /// <summary>Reads an answer.</summary>
    /// <exception cref="JsonException">It is none.</exception>
    public static ParserPage Parse(ReadOnlySpan<byte> json) =>
        JsonSerializer.Deserialize(json, ParserJson.Default.ParserPage) ?? throw new JsonException("The response is empty.");

    /// <summary>Returns the answer as JSON.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, ParserJson.Default.ParserPage);

    /// <summary>Returns one parser as JSON.</summary>
    public static string ToJson(ParserEntry parser) => JsonSerializer.Serialize(parser, ParserJson.Default.ParserEntry);
}

/// <summary>A parser in use.</summary>
/// <param name="Parser">Its name.</param>
/// <param name="Version">Its version.</param>
/// <param name="Dataset">The kind of source that it reads.</param>
/// <param name="File">Its file; empty if it is code.</param>
public sealed record ParserEntry(string Parser, int Version, string Dataset, string File);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ParserPage))]
internal sealed partial class ParserJson : JsonSerializerContext;
