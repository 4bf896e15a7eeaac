namespace Massif.Configuration;

/// <summary>A value in a YAML file, with the line where it starts.</summary>
/// <param name="Line">Line number from 1.</param>
/// <param name="Location">Path of the key, such as <c>nodes[2].id</c>.</param>
public abstract record YamlNode(int Line, YamlPath Location)
{
    /// <summary>Gets <see cref="Location"/> as text.</summary>
    public string Path => Location.ToString();

    /// <summary>Gets the kind of value, for messages.</summary>
    public abstract string Kind { get; }

    /// <summary>Gets or sets the line of its key, if it is in a map.</summary>
    internal int KeyLine { get; set; }
}

/// <summary>A single value. Its type is not guessed; the reader decides which type is required.</summary>
/// <param name="Line">Line number from 1.</param>
/// <param name="Location">Path of the key.</param>
/// <param name="Text">The value without quotes.</param>
/// <param name="IsQuoted">Whether it was in quotes or in a block. Then it is text even if it looks like a number.</param>
public sealed record YamlScalar(int Line, YamlPath Location, string Text, bool IsQuoted) : YamlNode(Line, Location)
{
    /// <summary>Gets whether the value is missing (<c>key:</c>, <c>~</c> or <c>null</c>).</summary>
    public bool IsNull => !IsQuoted && Text is "" or "~" or "null";

    /// <inheritdoc />
    public override string Kind => IsNull ? "nothing" : "a single value";
}

/// <summary>A list of values.</summary>
/// <param name="Line">Line number from 1.</param>
/// <param name="Location">Path of the key.</param>
/// <param name="Items">The values in order.</param>
public sealed record YamlList(int Line, YamlPath Location, IReadOnlyList<YamlNode> Items) : YamlNode(Line, Location)
{
    /// <inheritdoc />
    public override string Kind => "a list";
}
