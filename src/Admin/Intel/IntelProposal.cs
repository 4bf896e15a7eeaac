using Massif.Configuration;
using Massif.Contracts;
using Massif.Query.Intel;

namespace Massif.Admin;

/// <summary>Shows an edit of an indicator list to the administrators who must approve it.</summary>
internal static class IntelProposal
{
    /// <summary>Returns one line for the list and one for each entry; null after adding an error.</summary>
    public static IReadOnlyList<string>? Describe(IntelEdit edit, ConfigErrors errors)
    {
        if (edit.Records is null) return [$"remove the indicator list {edit.Name}"];
        try
        {
            return
            [
                $"{(edit.Replaces == "" ? "add" : "update")} the indicator list {edit.Name}{Until(edit.Expires)}",
                .. Indicator.ReadAll(edit.Records)
                    .Select(one => one.Expires == Indicator.Removed ? $"remove {one}" : $"add {one}{Until(one.ExpiresAt)}"),
            ];
        }
        catch (FormatException invalid)
        {
            errors.Add("proposal", 0, "", invalid.Message);
            return null;
        }
    }

    private static string Until(DateTimeOffset? time) => time is null ? "" : $" until {time:u}";
}
