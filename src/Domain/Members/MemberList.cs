using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The members of a core or an edge, in <c>members.yaml</c> beside its <c>node.yaml</c>. Reloaded when it changes.</summary>
/// <param name="Listen">Where the node listens for its members.</param>
/// <param name="Members">The members.</param>
public sealed record MemberList(HostPort Listen, IReadOnlyList<MemberAddress> Members)
{
    /// <summary>The name of the file.</summary>
    public const string FileName = "members.yaml";

    /// <summary>Most members of a node.</summary>
    public const int Most = 64;

    /// <summary>Why a core cannot have both members and a warden.</summary>
    public const string NoWarden = "a core cannot have both members and a warden, because members pin the key that a renewal replaces";

    private const int DefaultSpareAbovePercent = 70;

    /// <summary>Gets the load of the node or of its regular members above which the spare members are used.</summary>
    public int SpareAbovePercent { get; init; } = DefaultSpareAbovePercent;

    /// <summary>Reads the file. If there is a mistake, returns null, and the errors have the reasons.</summary>
    public static MemberList? Load(string file, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Load(file, errors) is not { } root) return null;
        var listen = root.Value<HostPort?>("listen", MemberAddress.PlaceOf, HostPort.Form);
        var spareAbove = (int)root.Integer("spare_above_percent", 0, 100, DefaultSpareAbovePercent);
        var members = new List<MemberAddress>();
        foreach (var map in root.Maps("members", 0, Most))
        {
            var member = MemberAddress.Read(map) with { IsSpare = map.Flag("spare", false), IsDraining = map.Flag("draining", false) };
            if (members.Exists(known => known.Id == member.Id)) map.Error("id", $"\"{member.Id}\" is already used by another member");
            if (members.Exists(known => known.Address == member.Address)) map.Error("address", "is already used by another member");
            if (member.Address == listen) map.Error("address", "is the same as listen");
            if (members.Exists(known => known.Key == member.Key)) map.Error("key", "is already used by another member");
            members.Add(member);
            map.End();
        }

        root.End();
        return errors.Count == before ? new(listen!.Value, members) { SpareAbovePercent = spareAbove } : null;
    }

    /// <summary>Returns the text of the file.</summary>
    /// <param name="node">The id of the node.</param>
    public string ToYaml(string node) => string.Concat(
        $"# Members that share the work of {node}. Written by: massif domain add member {node} ID --address HOST\n",
        $"listen: {YamlText.Quoted(Listen.ToString())}\n",
        SpareAbovePercent == DefaultSpareAbovePercent ? "" : FormattableString.Invariant($"spare_above_percent: {SpareAbovePercent}\n"),
        Members.Count == 0 ? "members: []\n" : "members:\n",
        string.Concat(Members.Select(member => $"  - {member.ToYaml()}\n")));
}
