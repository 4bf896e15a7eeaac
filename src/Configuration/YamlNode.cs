namespace Massif.Configuration;

/// <summary>A value in a YAML file, with the line where it starts.</summary>
/// <param name="Line">Line number from 1.</param>
/// <param name="Path">Path of the key, such as <c>nodes[2].id</c>.</param>
public abstract record YamlNode(int Line, string Path)
{
    /// <summary>Gets the kind of value, for messages.</summary>
    public abstract string Kind { get; }
}

/// <summary>A single value. Its type is not guessed; the reader decides which type is required.</summary>
/// <param name="Line">Line number from 1.</param>
/// <param name="Path">Path of the key.</param>
/// <param name="Text">The value without quotes.</param>
/// <param name="IsQuoted">Whether it was in quotes or in a block. Then it is text even if it looks like a number.</param>
public sealed record YamlScalar(int Line, string Path, string Text, bool IsQuoted) : YamlNode(Line, Path)
{
    /// <summary>Gets whether the value is missing (<c>key:</c>, <c>~</c> or <c>null</c>).</summary>
    public bool IsNull => !IsQuoted && Text is "" or "~" or "null";

    /// <inheritdoc />
    public override string Kind => IsNull ? "nothing" : "a single value";
}

/// <summary>A list of values.</summary>
/// <param name="Line">Line number from 1.</param>
/// <param name="Path">Path of the key.</param>
/// <param name="Items">The values in order.</param>
public sealed record YamlList(int Line, string Path, IReadOnlyList<YamlNode> Items) : YamlNode(Line, Path)
{
    /// <inheritdoc />
    public override string Kind => "a list";
}
