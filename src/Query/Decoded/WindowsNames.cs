using System.Buffers;
using System.Collections.Immutable;
using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>In the events of Windows, names and paths are equal in any letter case, and a computer's name equals its DNS name.</summary>
internal static class WindowsNames
{
    private static readonly string[] LabelEndings = ["name", "user", "domain", "image", "path", "executable", "registry_key"];

    /// <summary>Gets the test for an event of Windows.</summary>
    public static Condition IsOfWindows { get; } = new TextStartsWith(EventField.Dataset, "windows."u8.ToArray());

    /// <summary>Returns the test for the other spellings of some values; null if the field holds no names.</summary>
    public static Condition? Equal(ConditionField place, List<Token> values)
    {
        var isHost = IsHost(place);
        Predicate<string> hasCases = IgnoresCase(place)
            ? text => !Ascii.IsValid(text) || text.Any(char.IsAsciiLetter)
            : text => place.IsLabel && IsCodeWithLetters(text);
        var names = values.ConvertAll(value => value.Text).FindAll(hasCases);
        if (names.Count == 0) return null;
        var test = new IsSameName(names, isHost);
        var inField = new AllOf([IsOfWindows, new TextPasses(place, IsAccount(place) ? new WithOrWithoutDomain(test) : test)]);
        return ExecutableOf(place) is { } executable ? new AnyOf([inField, InExecutable(executable, test)]) : inField;
    }

    /// <summary>Returns the field with the path of the program that a field names; null if it names none.</summary>
    /// <remarks><c>process.name</c> itself holds who sent an event of Windows, not which program ran.</remarks>
    public static EventField? ExecutableOf(ConditionField place) => place switch
    {
        { IsLabel: false, Field: EventField.App } => EventField.ProcessExecutable,
        { Label: "process.parent.name" } => EventField.ProcessParent,
        _ => null,
    };

    /// <summary>Returns the test of the file name in such a path, for an event of Windows.</summary>
    public static Condition InExecutable(EventField executable, TextTest test) =>
        new AllOf([IsOfWindows, new TextPasses(new(executable, ""), new FileNamePasses(test))]);

    /// <summary>Returns whether a field, or one of its places, holds names or paths.</summary>
    public static bool IgnoresCase(ConditionField field) => (field.Sources?.Fields ?? [field]).Any(one => IsHost(one) || HoldsNames(one));

    /// <summary>Returns the text that all letter cases of a name have in common.</summary>
    public static string Fold(string name) => Ascii.IsValid(name)
        ? name.ToLowerInvariant()
        : string.Concat(CaseFolding.Fold(name).Select(one => char.IsAsciiLetterUpper(one) ? char.ToLowerInvariant(one) : one));

    /// <summary>Writes the same for UTF-8, and returns its length. It needs the room of <see cref="CaseFolding.BytesMaxFor"/>.</summary>
    public static int Fold(ReadOnlySpan<byte> name, Span<byte> folded)
    {
        if (Ascii.ToLower(name, folded, out var length) == OperationStatus.Done) return length;
        length = CaseFolding.Fold(name, folded);
        foreach (ref var one in folded[..length]) one = ByteText.Lower(one);
        return length;
    }

    public static bool IsHost(ConditionField place) =>
        place is { IsLabel: false, Field: EventField.Host or EventField.SourceHost or EventField.DestinationHost };

    // Events have 0xc000006d where Event Viewer and Microsoft's documentation show 0xC000006D.
    public static bool IsCodeWithLetters(string text) =>
        text is ['0', 'x' or 'X', .. var digits] && digits.All(char.IsAsciiHexDigit) && digits.Any(char.IsAsciiLetter);

    public static bool IsAccount(ConditionField place) =>
        place is { Label: "target_user" } or { Field: EventField.UserName or EventField.SourceUser or EventField.DestinationUser };

    private static bool HoldsNames(ConditionField place) => place.IsLabel
        ? Array.Exists(LabelEndings, ending => place.Label.EndsWith(ending, StringComparison.OrdinalIgnoreCase))
        : place.Field is EventField.UserName or EventField.SourceUser or EventField.DestinationUser or EventField.UserDomain
            or EventField.GroupName or EventField.App or EventField.ProcessExecutable or EventField.ProcessParent
            or EventField.FilePath or EventField.ServiceName;

    // Sysmon writes CORP\alice where the Security log has two fields, and Kerberos alice@CORP.EXAMPLE.
    private sealed class WithOrWithoutDomain(IsSameName test) : TextTest
    {
        public override ImmutableArray<byte[]> Needles => test.Needles;

        public override long Steps(int length) => 3 * test.Steps(length);

        public override bool Holds(ReadOnlySpan<byte> text) => test.Holds(text)
            || (text.IndexOf((byte)'\\') is >= 0 and var end && test.Holds(text[(end + 1)..]))
            || (text.IndexOf((byte)'@') is > 0 and var realm && test.Holds(text[..realm]));
    }

    private sealed class FileNamePasses(TextTest test) : TextTest
    {
        public override ImmutableArray<byte[]> Needles => test.Needles;

        public override long Steps(int length) => base.Steps(length) + test.Steps(length);

        public override bool Holds(ReadOnlySpan<byte> text) => test.Holds(FileNameOf(text));

        public override bool Holds(ReadOnlySpan<byte> text, Fuel fuel) =>
            fuel.TrySpend(base.Steps(text.Length)) && test.Holds(FileNameOf(text), fuel);

        private static ReadOnlySpan<byte> FileNameOf(ReadOnlySpan<byte> path) => path[(path.LastIndexOfAny("\\/"u8) + 1)..];
    }

    private sealed class IsSameName(List<string> names, bool isHost) : TextTest
    {
        private readonly HashSet<string> _names = [.. names.Select(name => Fold(name))];

        public override ImmutableArray<byte[]> Needles { get; } =
            [.. names.Select(name => LikePattern.Parse(LikePattern.Escape(name), Dialect.Decoded).Needle)];

        public override long Steps(int length) => 16 + (8L * length);

        public override bool Holds(ReadOnlySpan<byte> text) =>
            Has(text) || (isHost && text.IndexOf((byte)'.') is > 0 and var dot && Has(text[..dot]));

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
