namespace Massif.Events;

/// <summary>An event has each name of a label once. Further values of <c>user</c> are in <c>user__2</c> to <c>user__5</c>.</summary>
public static class LabelNames
{
    /// <summary>Most values of one name.</summary>
    internal const int ValuesMax = 5;

    /// <summary>Returns the name for a further value.</summary>
    /// <param name="name">The name of the first value, or of another one.</param>
    /// <param name="number">From 2.</param>
    public static byte[] Further(ReadOnlySpan<byte> name, int number) => [.. First(name), .. "__"u8, (byte)('0' + number)];

    /// <summary>Returns the name of the first value: <c>user</c> for <c>user__2</c> and for <c>user</c>.</summary>
    public static ReadOnlySpan<byte> First(ReadOnlySpan<byte> name) =>
        name is [_, .., (byte)'_', (byte)'_', >= (byte)'2' and <= (byte)('0' + ValuesMax)] ? name[..^3] : name;
}
