using System.Diagnostics.CodeAnalysis;
using Massif.Configuration;

namespace Massif.Contracts;

/// <summary>Names of accounts that can be suspended. No valid name is an option, a path, a numeric user ID or shell syntax.</summary>
public static class AccountName
{
    /// <summary>The account that cores and edges protect by default.</summary>
    public const string Root = "root";

    /// <summary>The allowed form, for messages.</summary>
    public const string Form = "an account name: up to 128 ASCII letters, digits and _ . @ -, with a letter, and not starting with . @ -";

    /// <summary>Returns whether a text is a valid name.</summary>
    public static bool IsValid([NotNullWhen(true)] string? text) => text is { Length: <= 128 } and [not ('.' or '@' or '-'), ..]
        && text.Any(char.IsAsciiLetter) && text.All(one => char.IsAsciiLetterOrDigit(one) || one is '_' or '.' or '@' or '-');

    /// <summary>Returns whether a never-list covers an account. Case and realm are ignored, as many directories do.</summary>
    public static bool IsListed(string account, IEnumerable<string> list) =>
        list.Any(entry => entry.Split('@')[0].Equals(account.Split('@')[0], StringComparison.OrdinalIgnoreCase));

    /// <summary>Reads a list of names.</summary>
    public static IReadOnlyList<string> ReadList(YamlMap map, string key, int min)
    {
        var names = new List<string>();
        foreach (var item in map.List(key, min, CommandRequest.TargetsMax))
        {
            if (item is YamlScalar { Text: var text } && IsValid(text)) names.Add(text);
            else map.Error(item, "is not valid", Form);
        }

        return [.. names.Distinct()];
    }
}
