namespace Massif.Tests.Support;

/// <summary>Regular expressions that are charged much and run quickly: each matches the first <c>x</c> of a text.</summary>
public static class CostlyPattern
{
    /// <summary>Gets the longest text that a regular expression reads.</summary>
    public static string LongText { get; } = new('x', 8_192);

    /// <summary>Returns an expression with some more than so many steps per character: each round adds three branches.</summary>
    public static string Of(int steps) => FormattableString.Invariant($"x|(?:a+|bc){{{steps / 3}}}");

    /// <summary>Returns a condition on the line with such an expression.</summary>
    public static string InLine(int steps) => $"event.original matches \"{Of(steps)}\"";
}
