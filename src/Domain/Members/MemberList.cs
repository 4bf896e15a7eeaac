using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The members of a core, in <c>members.yaml</c> beside its <c>node.yaml</c>. The core reads it again when it changes.</summary>
/// <param name="Listen">Where the core listens for its members.</param>
/// <param name="Members">The members.</param>
public sealed record MemberList(HostPort Listen, IReadOnlyList<MemberAddress> Members)
{
    /// <summary>The name of the file.</summary>
    public const string FileName = "members.yaml";

    /// <summary>Most members of a core.</summary>
    public const int Most = 64;

    /// <summary>Reads the file. If there is a mistake, returns null, and the errors have the reasons.</summary>
    public static MemberList? Load(string file, ConfigErrors errors)
    {
        ArgumentNullException.ThrowIfNull(errors);
        var before = errors.Count;
        if (YamlDocument.Load(file, errors) is not { } root) return null;
        var listen = root.Value<HostPort?>("listen", MemberAddress.PlaceOf, HostPort.Form);
        var members = new List<MemberAddress>();
        foreach (var map in root.Maps("members", 0, Most))
        {
            var member = MemberAddress.Read(map);
            if (members.Exists(known => known.Id == member.Id)) map.Error("id", $"\"{member.Id}\" is already used by another member");
            if (members.Exists(known => known.Address == member.Address)) map.Error("address", "is already used by another member");
            members.Add(member);
            map.End();
        }

        root.End();
        return errors.Count == before ? new(listen!.Value, members) : null;
    }

    /// <summary>Returns the text of the file.</summary>
    /// <param name="core">The id of the core.</param>
    public string ToYaml(string core) => string.Concat(
        $"# Members that share the correlation work of {core}. Written by: massif domain add member {core} ID --address HOST\n",
        $"listen: {YamlText.Quoted(Listen.ToString())}\n",
        Members.Count == 0 ? "members: []\n" : "members:\n",
        string.Concat(Members.Select(member => $"  - {member.ToYaml()}\n")));
}
