using System.Buffers;
using System.Collections.Immutable;
using System.Text;
using Massif.Events;

namespace Massif.Cep;

/// <summary>In the events of Windows, names and paths are equal in any letter case, and a computer's name equals its DNS name.</summary>
internal static class WindowsNames
{
    private static readonly Condition IsOfWindows = new TextStartsWith(EventField.Dataset, "windows."u8.ToArray());
    private static readonly string[] LabelEndings = ["name", "user", "domain", "image", "path", "executable", "registry_key"];

    /// <summary>Returns the test for the other spellings of some values; null if the field holds no names.</summary>
    public static Condition? Equal(ConditionField place, List<Token> values)
    {
        var isHost = place is { IsLabel: false, Field: EventField.Host or EventField.SourceHost or EventField.DestinationHost };
        if (!isHost && !HoldsNames(place)) return null;
        var names = values.Select(value => value.Text).Where(text => text.Any(one => !char.IsAscii(one) || char.IsAsciiLetter(one))).ToList();
        return names.Count == 0 ? null : new AllOf([IsOfWindows, new TextPasses(place, new IsSameName(names, isHost))]);
    }

    private static bool HoldsNames(ConditionField place) => place.IsLabel
        ? Array.Exists(LabelEndings, ending => place.Label.EndsWith(ending, StringComparison.OrdinalIgnoreCase))
        : place.Field is EventField.UserName or EventField.SourceUser or EventField.DestinationUser or EventField.UserDomain
            or EventField.GroupName or EventField.App or EventField.ProcessExecutable or EventField.ProcessParent
            or EventField.FilePath or EventField.ServiceName;

    private sealed class IsSameName(List<string> names, bool isHost) : TextTest
    {
        private readonly HashSet<string> _names = [.. names.Select(Fold)];

        public override ImmutableArray<byte[]> Needles { get; } =
            [.. names.Select(name => LikePattern.Parse(LikePattern.Escape(name), Dialect.Decoded).Needle)];

        public override long Steps(int length) => 16 + (8L * length);

        public override bool Holds(ReadOnlySpan<byte> text) =>
            Has(text) || (isHost && text.IndexOf((byte)'.') is > 0 and var dot && Has(text[..dot]));

        private static string Fold(string name) =>
            string.Concat(CaseFolding.Fold(name).Select(one => char.IsAsciiLetterUpper(one) ? char.ToLowerInvariant(one) : one));

        private bool Has(ReadOnlySpan<byte> text)
        {
            const int UsualLength = 256;
            Span<char> lower = stackalloc char[UsualLength];
            return Ascii.ToLower(text, lower, out var length) == OperationStatus.Done
                ? _names.GetAlternateLookup<ReadOnlySpan<char>>().Contains(lower[..length])
                : _names.Contains(Fold(Encoding.UTF8.GetString(text)));
        }
    }
}
