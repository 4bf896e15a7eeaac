using System.Buffers;
using System.Text;

namespace Massif.Events;

/// <summary>The words that a pipeline adds to <c>tags</c>, beside the flags. An event stores them with commas between them.</summary>
public static class EventTags
{
    /// <summary>Most words of one pipeline. So many always fit into an event.</summary>
    public const int WordsMax = 32;

    /// <summary>What a word consists of, for messages.</summary>
    public const string Allowed = "1 to 32 characters of a-z, 0-9, '.', '_' and '-'";

    /// <summary>Most bytes of the words of one event.</summary>
    public const int BytesMax = WordsMax * (EventWord.LengthMax + 1);

    internal const byte Separator = (byte)',';

    private static readonly SearchValues<byte> Characters = SearchValues.Create("abcdefghijklmnopqrstuvwxyz0123456789._-"u8);

    /// <summary>Returns whether the event has a flag or a word.</summary>
    public static bool Any(in EventView view) => view.Flags != EventFlags.None || view.HasTags;

    /// <summary>Returns everything in <c>tags</c>: the names of the flags, and then the words.</summary>
    public static IEnumerable<string> NamesOf(in EventView view) => view.HasTags
        ? FlagNames.NamesOf(view.Flags).Concat(Encoding.ASCII.GetString(view.Tags).Split((char)Separator))
        : FlagNames.NamesOf(view.Flags);

    /// <summary>Returns whether a word is among stored ones.</summary>
    public static bool Contains(ReadOnlySpan<byte> tags, ReadOnlySpan<byte> word)
    {
        foreach (var one in tags.Split(Separator))
            if (tags[one].SequenceEqual(word)) return true;
        return false;
    }

    /// <summary>Returns whether bytes of an event are such words.</summary>
    internal static bool IsStored(ReadOnlySpan<byte> tags)
    {
        if (tags.Length > BytesMax) return false;
        foreach (var one in tags.Split(Separator))
            if (tags[one].Length is 0 or > EventWord.LengthMax || tags[one].ContainsAnyExcept(Characters)) return false;
        return true;
    }
}
