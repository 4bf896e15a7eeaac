namespace Massif.Query;

/// <summary>What conditions and stages mean. Cores must agree on that, so the feature level of their domain selects it.</summary>
public enum Dialect : byte
{
    /// <summary>Only the rule language, in which labels are text or integers: feature levels 1 and 2.</summary>
    Untyped,

    /// <summary>Labels have types, and the search syntax and ECS names are accepted. A word searches the line: feature level 3.</summary>
    Typed,

    /// <summary>A word searches every decoded value, names can be short, and values have their natural order.</summary>
    Decoded,
}
