using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Compatibility.Tests.Replay;

/// <summary>One line of a replay log: an input to the replicated applications, and what the release made of it.</summary>
/// <param name="Op">The operation; see <see cref="ReplayCore.Execute"/>.</param>
internal sealed record ReplayStep(string Op)
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Gets what the step is about, for failure messages.</summary>
    public string? Note { get; init; }

    /// <summary>Gets the agreed time, in nanoseconds since 1970 UTC.</summary>
    public long Time { get; init; }

    public string? Text { get; init; }

    /// <summary>Gets an input that is not text.</summary>
    public byte[]? Data { get; init; }

    /// <summary>Gets what the release returned for this step.</summary>
    public string[]? Expected { get; init; }

    public byte[] ToBytes() => Data ?? Encoding.UTF8.GetBytes(Text!);

    public static IEnumerable<ReplayStep> ReadAll(string path)
    {
        using var reader = new StreamReader(new GZipStream(File.OpenRead(path), CompressionMode.Decompress));
        while (reader.ReadLine() is { } line) yield return JsonSerializer.Deserialize<ReplayStep>(line, Json)!;
    }

    public static void WriteAll(string path, IEnumerable<ReplayStep> steps)
    {
        using var writer = new StreamWriter(new GZipStream(File.Create(path), CompressionLevel.SmallestSize));
        foreach (var step in steps) writer.Write(JsonSerializer.Serialize(step, Json) + "\n");
    }
}
