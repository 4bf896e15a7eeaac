using System.Text;

namespace Massif.Events;

/// <summary>The channel of an event: a kind of events with a name that the domain knows.</summary>
public static class EventChannel
{
    /// <summary>The channel of events for which nobody has chosen another one.</summary>
    public const string DefaultName = "events";

    /// <summary>Longest name in bytes.</summary>
    public const int NameBytesMax = 40;

    /// <summary>Gets the name of the default channel as UTF-8.</summary>
    public static ReadOnlySpan<byte> Default => "events"u8;

    /// <summary>Returns the name as events store it: nothing for the default channel.</summary>
    /// <exception cref="ArgumentException">The text is not the name of a channel.</exception>
    public static ReadOnlyMemory<byte> Encode(string name)
    {
        if (name == DefaultName) return default;
        var bytes = Encoding.UTF8.GetBytes(name);
        return IsStored(bytes) ? bytes : throw new ArgumentException($"\"{name}\" is not a valid channel name.", nameof(name));
    }

    /// <summary>Returns whether bytes of an event are a name in its one form.</summary>
    internal static bool IsStored(ReadOnlySpan<byte> name)
    {
        if (name.Length is 0 or > NameBytesMax || name.SequenceEqual(Default)) return false;
        foreach (var one in name)
            if (one is not ((>= (byte)'a' and <= (byte)'z') or (>= (byte)'0' and <= (byte)'9') or (byte)'-')) return false;
        return true;
    }
}
