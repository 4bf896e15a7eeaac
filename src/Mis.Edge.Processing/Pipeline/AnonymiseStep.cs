using System.Text;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Structured;
using Massif.Query;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>How a value becomes anonymous.</summary>
public enum AnonymousForm : byte
{
    /// <summary>A hyphen takes its place.</summary>
    Drop,

    /// <summary>Asterisks take its place. Of an address, the network stays: the first 24 bits of IPv4, the first 48 of IPv6.</summary>
    Mask,

    /// <summary>A pseudonym takes its place, from which the key gives the value back.</summary>
    Pseudonym,
}

/// <summary>Replaces the values of fields everywhere in the event, also in the line as it was received.</summary>
internal sealed class AnonymiseStep(FieldSet named, FieldSet excepted, AnonymousForm form, Pseudonyms? pseudonyms) : PipelineStep
{
    public const string Kind = "anonymise";

    private const int FieldsMax = 64;
    private const string LabelPrefix = "labels.";
    private const string AllowedNames = "text or address fields taken from messages, labels.NAME";

    private static readonly FieldSet PodOrigin = new(
        [EventField.Host, EventField.ContainerId, EventField.ContainerName, EventField.ContainerImage],
        [.. PodLabels.Names.Select(Encoding.UTF8.GetBytes)]);

    /// <summary>What <c>user.name</c> also stands for: a line often names two users, as when one acts for the other.</summary>
    private static readonly string[] OtherUsers =
    [
        "source.user.name", "destination.user.name", "labels.user.target.name", "labels.user.effective.name", "labels.user.changes.name",
        "labels.client.user.name", "labels.server.user.name", "labels.user.full_name", "labels.user.email", "labels.target_user",
        "labels.login_user", "labels.parent_user", "labels.outbound_user", "labels.reported_user",
        "labels.requestParameters.roleSessionName", "labels.requestParameters.sourceIdentity",
        "labels.userIdentity.sessionContext.sourceIdentity",
    ];

    private static readonly EventField[] Parties = [EventField.SourceAddress, EventField.DestinationAddress];

    private static readonly EventField[] TextFields =
        [.. FieldNames.All.Where(one => one < EventField.Channel && FieldNames.KindOf(one) == FieldKind.Text)];

    private readonly List<IpAddress> _kept = []; // Of the current event: those of fields that are not named, and product versions.

    private readonly bool _namesOnlyAddresses = named.Fields.All(one => FieldNames.KindOf(one) == FieldKind.Address)
        && named.Labels.All(label => FieldNames.TryParse(EventText.Decode(label), out var twin) && named.Has(twin));

    private bool _hasValues; // Whether a named field of the current event has one.
    private Replacements _replacements = null!; // One of the two below, for the current event.

    private Replacements Usual => field ??= NewReplacements(excepted);

    // A pod could otherwise hide its node or namespace by logging that as a user name.
    private Replacements OfPods => field ??= NewReplacements(
        PodOrigin.Fields.Any(one => named.Has(one)) || PodOrigin.Labels.Any(label => named.Has(label))
            ? excepted
            : FieldSet.Union(excepted, PodOrigin));

    public static Func<PipelineStep> Read(YamlMap entry) => Read(entry, ReadKey);

    public static Func<PipelineStep> Read(YamlMap entry, Func<YamlMap, Pseudonyms?> key)
    {
        if (entry.Map(Kind) is not { } map) return () => new AnonymiseStep(FieldSet.None, FieldSet.None, AnonymousForm.Drop, null);
        var names = map.Values("fields", NameOf, AllowedNames, 1, FieldsMax);
        var others = map.Values("except", NameOf, AllowedNames, 0, FieldsMax);
        if (others.Intersect(names).Any()) map.Error("except", "has a field that is also in fields");
        var form = map.EnumOrNull<AnonymousForm>("how");
        var pseudonyms = form == AnonymousForm.Pseudonym ? key(map) : null;
        if (form is AnonymousForm.Drop or AnonymousForm.Mask) map.Refuse("key_file", "requires how: pseudonym");
        map.Know(one => one.Text("key_file"));
        map.End();
        if (names.Any(name => name.Field == EventField.UserName))
            names = [.. names.Union(OtherUsers.Select(name => NameOf(name)!.Value).Except(others))];
        // Structured logs and forbidden_fields put the value of a field into a label with the same name.
        var twins = names.Select(name => name.Field).OfType<EventField>()
            .Select(field => ((EventField?)null, (string?)FieldNames.NameOf(field))).Except(others).ToList();
        return () => new AnonymiseStep(SetOf([.. names, .. twins]), SetOf(others), form ?? AnonymousForm.Drop, pseudonyms);
    }

    /// <summary>Returns a step that also leaves these labels unchanged, unless they are among its fields.</summary>
    public AnonymiseStep Except(IEnumerable<byte[]> labels) =>
        new(named, new(excepted.Fields, [.. excepted.Labels, .. labels.Where(label => !named.Has(label))]), form, pseudonyms);

    public bool Uses(Pseudonyms key) => pseudonyms?.Of("key"u8).SequenceEqual(key.Of("key"u8)) == true;

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival) => Take(draft, view, isParsed: true);

    /// <summary>Replaces the values in an event.</summary>
    /// <param name="draft">The event.</param>
    /// <param name="view">The same event, to read.</param>
    /// <param name="isParsed">Whether a parser read its fields from its line. Those of a report come with it.</param>
    public StepResult Take(EventDraft draft, in EventView view, bool isParsed)
    {
        _replacements = IsOfPod(view) ? OfPods : Usual;
        _replacements.Clear();
        _hasValues = false;
        KeepOtherAddresses(view);
        var isGeneric = view.Dataset.SequenceEqual(Datasets.Generic.Utf8);
        isParsed &= !isGeneric || !view.ParserName.IsEmpty; // Otherwise a shipper has sent the fields beside the line.
        foreach (var field in named.Fields)
        {
            if (view.TryGetAddress(field, out var address)) Add(address, isParsed && IsFromLine(field));
            else Add(view.Text(field), isParsed && IsFromLine(field));
        }

        if (named.Has(EventField.UserName)) Add(SessionNameIn(view.Text(EventField.UserId)), isParsed);
        for (var one = view.Attributes; named.Labels.Count > 0 && one.MoveNext();)
        {
            if (one.IsNumber || !(named.Has(one.Name) || named.Has(LabelNames.First(one.Name)))) continue;
            Add(one.Value, isFromLine: CutText.IsCut(one.Value, view.Flags)); // The line can have the rest of a value that was cut.
            if (isGeneric) HideFieldsOf(one, draft, view);
            HideCopiesOf(one, draft, view);
        }

        if (!_hasValues && !HasOtherAddress(view)) return StepResult.Passed;
        draft.Replace(_replacements);
        // A text in which only addresses were found can still have the names that no parser has extracted.
        if (_hasValues || _namesOnlyAddresses) draft.Flags |= EventFlags.Anonymised;
        return StepResult.Changed;
    }

    /// <summary>In a role session of AWS, the user name is that of the role. The person is at the end of the ARN or principal ID.</summary>
    private static ReadOnlySpan<byte> SessionNameIn(ReadOnlySpan<byte> id)
    {
        var isArn = id.StartsWith("arn:"u8) && id.IndexOf(":sts:"u8) > 0;
        var before = isArn ? id.LastIndexOf((byte)'/') : id.StartsWith("AROA"u8) ? id.IndexOf((byte)':') : -1;
        return before < 0 ? [] : id[(before + 1)..];
    }

    private static bool IsOfPod(in EventView view)
    {
        if (view.Text(EventField.ContainerName).IsEmpty) return false;
        for (var label = view.Attributes; label.MoveNext();)
            if (label.Name.SequenceEqual("orchestrator.type"u8)) return true;
        return false;
    }

    /// <summary>An input can know these fields, and labels, without the line. So it means nothing if the line does not have them.</summary>
    private static bool IsFromLine(EventField field) => field is not (
        EventField.Host or EventField.App or EventField.ProcId or EventField.MsgId or EventField.PeerAddress or EventField.PeerSubject
        or EventField.ContainerId or EventField.ContainerName or EventField.ContainerImage);

    private static FieldSet SetOf(IReadOnlyList<(EventField? Field, string? Label)> names) => new(
        [.. names.Select(name => name.Field).OfType<EventField>()],
        [.. names.Select(name => name.Label).OfType<string>().Select(Encoding.UTF8.GetBytes)]);

    public static Pseudonyms? ReadKey(YamlMap map)
    {
        var name = map.Text("key_file");
        if (name.Length == 0) return null;
        // Relative to the file, as for other paths in it.
        var path = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(map.File)) ?? "", name);
        if (!Pseudonyms.TryLoad(path, out var pseudonyms, out var error)) map.Error("key_file", error);
        return pseudonyms;
    }

    private static (EventField? Field, string? Label)? NameOf(string name)
    {
        name = FieldSyntax.Unquote(name);
        if (!FieldNames.TryParse(name, out var field))
        {
            var isLabel = name.Length > LabelPrefix.Length && name.StartsWith(LabelPrefix, StringComparison.Ordinal);
            return isLabel ? (null, name[LabelPrefix.Length..]) : null;
        }

        var isWhole = field is EventField.Message or EventField.StructuredData or EventField.TimestampText;
        return (int)field < 64 && !isWhole && FieldNames.KindOf(field) is FieldKind.Text or FieldKind.Address
            ? (field, field == EventField.Method ? name[LabelPrefix.Length..] : null) // A label can have this name too.
            : null;
    }

    /// <summary>Nothing says whose the other addresses in a text are, so they count as those of a named field.</summary>
    private Replacements NewReplacements(FieldSet unchanged) => new()
    {
        Named = named,
        Excepted = unchanged,
        OtherAddresses = Array.Exists(Parties, named.Has)
            ? address => IsOfNobody(address) || _kept.Contains(address) ? address : ReplacementOf(address)
            : null,
    };

    private bool HasOtherAddress(in EventView view)
    {
        if (_replacements.OtherAddresses is null) return false;
        if (_replacements.HasOtherAddress(view.Raw)) return true;
        foreach (var one in TextFields)
        {
            if (!view.Has(one) || _replacements.Excepted.Has(one) || view.Raw.Overlaps(view.Text(one))) continue;
            if (_replacements.HasOtherAddress(view.Text(one))) return true;
        }

        for (var label = view.Attributes; label.MoveNext();)
            if (!label.IsNumber && !_replacements.Excepted.Has(label.Name) && _replacements.HasOtherAddress(label.Value)) return true;
        return false;
    }

    private void KeepOtherAddresses(in EventView view)
    {
        _kept.Clear();
        if (_replacements.OtherAddresses is null) return;
        if (IpAddress.TryParse(view.Text(EventField.Host), out var host)) _kept.Add(host);
        foreach (var party in Parties)
            if (!named.Has(party) && view.TryGetAddress(party, out var address)) _kept.Add(address);
        KeepProductVersions(view.Text(EventField.UserAgent));
    }

    /// <summary>In a user agent, <c>Chrome/120.0.0.0</c> has a version. Elsewhere, a name and a slash can precede an address.</summary>
    private void KeepProductVersions(ReadOnlySpan<byte> agent)
    {
        foreach (var range in agent.SplitAny(" +-,;()[]"u8))
        {
            var product = agent[range];
            if (product.IndexOf((byte)'/') is not (> 0 and var slash) || product.Contains((byte)':')) continue;
            if (IpAddress.TryParse(product[(slash + 1)..], out var version)) _kept.Add(version);
        }
    }

    /// <summary>Rules look for these, and they are the same on every machine: 0.0.0.0/8, loopback and link-local.</summary>
    private static bool IsOfNobody(IpAddress address) =>
        address.IsIPv4 && ((uint)address.Value >> 24 is 0 or 127 || (uint)address.Value >> 16 == 0xA9FE);

    /// <summary>Hides the fields that were filled from a label, where replacing its text would not reach them.</summary>
    private void HideFieldsOf(AttributeReader label, EventDraft draft, in EventView view)
    {
        foreach (var field in SchemaNames.FieldsOf(LabelNames.First(label.Name)))
        {
            if (named.Has(field) || excepted.Has(field)) continue;
            var isText = (int)field < 64 && FieldNames.KindOf(field) == FieldKind.Text;
            if (view.TryGetAddress(field, out var address) && ReplacementOf(address) is { } other) draft.SetAddress(field, other);
            else if (!isText || !view.Text(field).SequenceEqual(label.Value)) draft.Remove(field);
        }
    }

    /// <summary>Hides the <see cref="NestedLabels"/> of a label, and the values in the label of which it is one itself.</summary>
    private void HideCopiesOf(AttributeReader label, EventDraft draft, in EventView view)
    {
        var hasMembers = NestedLabels.MayHaveMembers(label.Value);
        if (!hasMembers && !label.Value.StartsWith("["u8)) return;
        for (var other = view.Attributes; other.MoveNext();)
        {
            if (hasMembers && NestedLabels.IsMember(other.Name, LabelNames.First(label.Name)) && !excepted.Has(other.Name))
                draft.RemoveAttribute(other.Name);
            if (!NestedLabels.IsMember(label.Name, other.Name) || !NestedLabels.MayHaveMembers(other.Value)) continue;
            foreach (var value in NestedLabels.ValuesOf(label.Name, other.Name, other.Value)) Add(value, isFromLine: false);
        }
    }

    private void Add(IpAddress address, bool isFromLine)
    {
        _hasValues = true;
        _replacements.Add(address, ReplacementOf(address), isFromLine);
    }

    private IpAddress? ReplacementOf(IpAddress address) => form switch
    {
        AnonymousForm.Mask => new(address.Value & (address.IsIPv4 ? UInt128.MaxValue << 8 : UInt128.MaxValue << 80)),
        AnonymousForm.Pseudonym => pseudonyms!.Of(address),
        _ => null,
    };

    private void Add(ReadOnlySpan<byte> text, bool isFromLine)
    {
        if (text.IsEmpty || text is [(byte)'-']) return; // Many formats write a hyphen for "none".
        _hasValues = true;
        if (IpAddress.TryParse(text, out var address)) Add(address, isFromLine); // So it gets the same pseudonym as in an address field.
        else _replacements.Add(text, form switch
        {
            AnonymousForm.Mask => "***"u8,
            AnonymousForm.Pseudonym => pseudonyms!.Of(text),
            _ => "-"u8,
        }, isFromLine);
    }
}
