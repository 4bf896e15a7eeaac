using System.Globalization;
using System.Text.Json;

namespace Massif.Integration.Tests.BadDays;

/// <summary>The file of a gateway with lines that end with a word and a number.</summary>
internal sealed class NumberedOutput(string path, string word)
{
    private const int EndBytes = 8 * 1024; // Some lines.

    public string Path => path;

    /// <summary>Returns the numbers in the order of the file.</summary>
    public List<int> All() => Read(0);

    /// <summary>Returns the last number, or 0. Only the end of the file is read.</summary>
    public int Last() => Read(EndBytes).LastOrDefault();

    private List<int> Read(int fromEnd)
    {
        if (!File.Exists(path)) return [];
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        file.Position = fromEnd == 0 ? 0 : Math.Max(0, file.Length - fromEnd);
        var isCut = file.Position > 0;
        using var reader = new StreamReader(file);
        return [.. reader.ReadToEnd().Split('\n')[(isCut ? 1 : 0)..^1].SelectMany(NumberIn)];
    }

    private IEnumerable<int> NumberIn(string line)
    {
        using var record = JsonDocument.Parse(line);
        if (record.RootElement.TryGetProperty("message", out var message) && message.GetString()!.Split($"{word} ") is [_, var number])
            yield return int.Parse(number, CultureInfo.InvariantCulture);
    }
}
