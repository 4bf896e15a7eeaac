using System.Collections.Immutable;

namespace Massif.Query;

/// <summary>The grammar that rules, searches and stages share: <c>and</c> binds tighter than <c>or</c>.</summary>
internal abstract class ConditionGrammar
{
    /// <summary>The deepest nesting, so that no text can cause a stack overflow.</summary>
    protected const int DepthMax = 50;

    /// <summary>The error for a text that is nested more deeply.</summary>
    protected static readonly string TooDeep = FormattableString.Invariant($"more than {DepthMax} nested levels");

    /// <summary>Reads a whole condition or expression.</summary>
    public Node ReadAny()
    {
        var parts = ReadJoined(ReadAll, TakeOr);
        return parts is [var only] ? only : new AnyNode(parts);
    }

    /// <summary>Consumes an <c>or</c> if it is next.</summary>
    protected abstract bool TakeOr();

    /// <summary>Consumes an <c>and</c> if it is next.</summary>
    protected abstract bool TakeAnd();

    /// <summary>Reads a test, a negation or a group.</summary>
    protected abstract Node ReadPart();

    private static ImmutableArray<Node> ReadJoined(Func<Node> read, Func<bool> takeJoiner)
    {
        var parts = ImmutableArray.CreateBuilder<Node>();
        do parts.Add(read());
        while (takeJoiner());
        return parts.DrainToImmutable();
    }

    private Node ReadAll()
    {
        var parts = ReadJoined(ReadPart, TakeAnd);
        return parts is [var only] ? only : new AllNode(parts);
    }
}
