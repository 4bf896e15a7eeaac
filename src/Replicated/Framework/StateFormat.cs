using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Framework;

/// <summary>Declares the records that an application stores, and provides their encoder for each version of its state.</summary>
/// <remarks>
/// The canonical encoding has the declared members in the declared order, and omits nulls. It escapes only quotes, backslashes and
/// U+0000 to U+001F, so it needs no Unicode table. A type or member that is not declared fails the first use, so a change to a class
/// cannot change the bytes unnoticed.
/// </remarks>
public sealed class StateFormat
{
    private const byte Level2Version = 1, CanonicalVersion = 2;

    private readonly Dictionary<Type, string[]> _records = new() { [typeof(Change)] = ["code", "args"] };
    private readonly StateJson? _level2;

    /// <summary>Creates a format without records.</summary>
    /// <param name="level2">The encoder of feature levels 1 and 2; null for an application that they do not have.</param>
    public StateFormat(StateJson? level2 = null)
    {
        _level2 = level2;
        var options = new JsonSerializerOptions
        {
            PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
            UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
            AllowDuplicateProperties = false,
            Converters = { new TextConverter(), new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false) },
            TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { Bind } },
        };
        Canonical = new(options) { RejectsNull = true };
    }

    /// <summary>Gets the encoder of the newest version.</summary>
    public StateJson Canonical { get; }

    /// <summary>Returns the version that is written at a feature level.</summary>
    public static byte VersionAt(int level) => Feature.StoredRecords.IsAt(level) ? CanonicalVersion : Level2Version;

    /// <summary>Declares a record or an enumeration.</summary>
    /// <param name="members">Its members in snake case, separated by spaces. One that begins with a minus sign is not stored.</param>
    public StateFormat With<T>(string members)
    {
        _records.Add(typeof(T), members.Split(' '));
        return this;
    }

    /// <summary>Returns the encoder of a version.</summary>
    /// <exception cref="FormatException">There is no such version.</exception>
    public StateJson Of(byte version) => version switch
    {
        CanonicalVersion => Canonical,
        Level2Version when _level2 is not null => _level2,
        _ => throw new FormatException($"Version {version} of this state is unknown."),
    };

    private void Bind(JsonTypeInfo type)
    {
        // The order of a hashed collection differs between processes.
        var name = type.Type.Name;
        var isHashed = (type.Kind == JsonTypeInfoKind.Dictionary || name.EndsWith("Set`1", StringComparison.Ordinal))
            && !name.Contains("Sorted", StringComparison.Ordinal) && !name.Contains("Ordered", StringComparison.Ordinal);
        if (type.Type == typeof(double) || type.Type == typeof(float) || isHashed)
            throw new InvalidOperationException($"{type.Type} has no canonical encoding.");
        if (type.Type.IsEnum) Declared(type.Type, Enum.GetNames(type.Type).Select(JsonNamingPolicy.SnakeCaseLower.ConvertName));
        if (type.Kind != JsonTypeInfoKind.Object) return;
        foreach (var computed in type.Properties.Where(one => one is { Set: null, AssociatedParameter: null }).ToList())
            type.Properties.Remove(computed);
        var members = Declared(type.Type, type.Properties.Select(property => property.Name));
        foreach (var property in type.Properties)
        {
            property.Order = Array.IndexOf(members, property.Name);
            // This replaces what attributes say for the API. A default array is absent, like null.
            property.ShouldSerialize = property.Order < 0 ? static (_, _) => false
                : property.PropertyType == typeof(ImmutableArray<string>) ? static (_, list) => !((ImmutableArray<string>)list!).IsDefault
                : property.IsGetNullable ? static (_, value) => value is not null
                : null;
            property.IsRequired = property.ShouldSerialize is null;
        }
    }

    private string[] Declared(Type type, IEnumerable<string> actual)
    {
        var members = _records.GetValueOrDefault(type, []);
        return members.Select(name => name.TrimStart('-')).ToHashSet().SetEquals(actual)
            ? members
            : throw new InvalidOperationException($"The state format must declare {type.Name} with: {string.Join(' ', actual)}");
    }

    /// <summary>Writes text as UTF-8, in which an unpaired surrogate becomes U+FFFD.</summary>
    private sealed class TextConverter : JsonConverter<string>
    {
        private static readonly SearchValues<char> Escaped =
            SearchValues.Create(['"', '\\', .. Enumerable.Range(0, 32).Select(c => (char)c)]);

        public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.GetString();

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options)
        {
            var text = new StringBuilder("\"", value.Length + 2);
            var rest = value.AsSpan();
            for (int at; (at = rest.IndexOfAny(Escaped)) >= 0; rest = rest[(at + 1)..])
            {
                text.Append(rest[..at]).Append('\\');
                if (rest[at] == '\n') text.Append('n');
                else if (rest[at] < ' ') text.Append(CultureInfo.InvariantCulture, $"u{(int)rest[at]:x4}");
                else text.Append(rest[at]);
            }

            writer.WriteRawValue(Encoding.UTF8.GetBytes(text.Append(rest).Append('"').ToString()), skipInputValidation: true);
        }
    }
}
