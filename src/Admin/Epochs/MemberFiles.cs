using Massif.Configuration;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Admin;

/// <summary>A member in the <c>members.yaml</c> of a core or an edge.</summary>
/// <param name="Node">The node that it belongs to.</param>
/// <param name="Entry">Its entry in the file.</param>
internal sealed record ListedMember(DomainNode Node, MemberAddress Entry)
{
    /// <summary>Gets its ID.</summary>
    public string Id => Entry.Id;
}

/// <summary>The member lists and member directories in the directory of a domain.</summary>
internal sealed class MemberFiles(DomainSession session)
{
    /// <summary>Returns the valid member lists of all cores and edges.</summary>
    public IEnumerable<(DomainNode Node, MemberList List)> Lists()
    {
        foreach (var node in session.Domain.Members.Where(node => node.Role is NodeRole.Core or NodeRole.Edge))
            if (File.Exists(ListOf(node)) && MemberList.Load(ListOf(node), new()) is { } list) yield return (node, list);
    }

    /// <summary>Returns the members of all cores and edges.</summary>
    public IReadOnlyList<ListedMember> All() =>
        [.. Lists().SelectMany(owner => owner.List.Members.Select(member => new ListedMember(owner.Node, member)))];

    /// <summary>Returns the member with an ID; null if there is none.</summary>
    public ListedMember? Find(string id) => All().FirstOrDefault(member => member.Id == id);

    /// <summary>Returns the path of a node's <c>members.yaml</c>.</summary>
    public string ListOf(DomainNode node) => Path.Combine(session.Home, "nodes", node.Id, MemberList.FileName);

    /// <summary>Returns the path of a member's directory.</summary>
    public string HomeOf(string id) => Path.Combine(session.Home, "members", id);

    /// <summary>Returns the path of a member's data directory.</summary>
    public string DataOf(string id) => MemberOptions.DataDirectoryOf(Path.Combine(HomeOf(id), MemberOptions.FileName));

    /// <summary>Returns the sentence that tells the user how a changed list reaches its node.</summary>
    public string CopyAdvice(DomainNode node) => $"If {node.Id} runs elsewhere, copy {ListOf(node)} beside its node.yaml.";

    /// <summary>Reads a node's list, and fails if it is invalid.</summary>
    public MemberList Read(DomainNode node)
    {
        var errors = new ConfigErrors();
        return MemberList.Load(ListOf(node), errors) ?? throw Failure.Invalid(errors.Items.Select(error => error.Explain()));
    }

    /// <summary>Replaces a node's list atomically, because the node can read it at any time.</summary>
    public void Write(DomainNode node, MemberList list) => AtomicFile.Write(ListOf(node), list.ToYaml(node.Id));
}
