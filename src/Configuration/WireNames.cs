using System.Reflection;
using System.Text.Json.Serialization;

namespace Massif.Configuration;

/// <summary>The names of enum members in YAML. A signed or replicated enum declares them, so a rename cannot change them.</summary>
internal static class WireNames<TEnum>
    where TEnum : struct, Enum
{
    private static readonly Dictionary<string, string> Declared = typeof(TEnum).GetFields(BindingFlags.Public | BindingFlags.Static)
        .Select(member => (member.Name, Wire: member.GetCustomAttribute<JsonStringEnumMemberNameAttribute>()?.Name))
        .Where(member => member.Wire is not null).ToDictionary(member => member.Name, member => member.Wire!);

    public static string Of(TEnum value) => Declared.GetValueOrDefault(value.ToString())
        ?? string.Concat(value.ToString().Select((c, i) => char.IsUpper(c) ? (i == 0 ? "" : "_") + char.ToLowerInvariant(c) : $"{c}"));
}
