using System.Text;
using System.Text.Json.Serialization;
using Massif.Configuration;

namespace Massif.Contracts;

/// <summary>A decision that saves or removes one item of the workspace.</summary>
/// <param name="Type">The type of the item.</param>
/// <param name="Name">Its name.</param>
/// <param name="Replaces">The version of the item that the signer read; 0 for a new item.</param>
/// <param name="Text">Its new text; null to remove it.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)] // Otherwise a misspelled "text" would remove the item.
public sealed record WorkspaceEdit(WorkspaceItemType Type, string Name, long Replaces, string? Text = null)
{
    /// <summary>The wire name of the decision.</summary>
    public const string DecisionKind = Domain.DecisionKind.Workspace;

    /// <summary>The maximum length of a name.</summary>
    public const int MaxNameLength = 64;

    /// <summary>The maximum size of a text in UTF-8.</summary>
    public const int MaxTextBytes = 16 * 1024;

    /// <summary>Reads a decision. Returns null after adding an error.</summary>
    public static WorkspaceEdit? Parse(string text, ConfigErrors errors)
    {
        var edit = DecisionJson.TryRead<WorkspaceEdit>(text, errors);
        if ((edit is null ? "must be JSON with type, name, replaces and optionally text" : edit.Check()) is not { } error) return edit;
        errors.Add(DecisionKind, 0, "", error);
        return null;
    }

    /// <summary>Returns why the name or the text is invalid; null if both are valid.</summary>
    public string? Check()
    {
        if (Name.Trim(' ').Length == 0 || Name.Length > MaxNameLength || Name.Any(char.IsControl))
            return "the name must have 1 to 64 characters, without control characters";
        if (Type == WorkspaceItemType.Dashboard && (Name[0] == '-' || !Name.All(IsSlugCharacter)))
            return "the name of a dashboard must consist of lowercase letters, digits and hyphens, such as vpn-logins";
        return Encoding.UTF8.GetByteCount(Text ?? "") > MaxTextBytes ? $"a {YamlMap.Word(Type)} must not exceed 16 KiB" : null;
    }

    /// <summary>Returns the entry for the history.</summary>
    public Change Describe() =>
        Change.Of(Text is null ? "workspace.removed" : "workspace.saved", ("type", YamlMap.Word(Type)), ("name", Name));

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";

    private static bool IsSlugCharacter(char c) => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-';
}
