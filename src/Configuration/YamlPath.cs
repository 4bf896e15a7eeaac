using System.Globalization;
using System.Text;

namespace Massif.Configuration;

/// <summary>The position of a value in a document. It refers to its parent, so a long key is stored once for all values below it.</summary>
public sealed class YamlPath
{
    private const int MaxLength = 512;

    private readonly YamlPath? _parent;
    private readonly string? _key;
    private readonly int _index;

    private YamlPath(YamlPath? parent, string? key, int index) => (_parent, _key, _index) = (parent, key, index);

    internal static YamlPath Root { get; } = new(null, "", 0);

    /// <summary>Returns a text such as <c>nodes[2].id</c>, truncated after 512 characters.</summary>
    public override string ToString()
    {
        var text = AppendTo(new());
        return text.Length > MaxLength ? $"{text.ToString(0, MaxLength)}..." : text.ToString();
    }

    internal YamlPath Child(string key) => new(this, key, 0);

    internal YamlPath Item(int index) => new(this, null, index);

    private StringBuilder AppendTo(StringBuilder text)
    {
        if (_parent is null || _parent.AppendTo(text).Length > MaxLength) return text;
        if (_key is null) return text.Append(CultureInfo.InvariantCulture, $"[{_index}]");
        return text.Append(text.Length > 0 ? "." : "").Append(_key, 0, Math.Min(_key.Length, MaxLength + 1));
    }
}
