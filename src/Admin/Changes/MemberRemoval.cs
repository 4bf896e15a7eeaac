namespace Massif.Admin;

/// <summary>Removes a member from its node, which then rejects its key.</summary>
internal static class MemberRemoval
{
    /// <summary>Removes a member. Returns the exit code.</summary>
    public static int Remove(DomainSession session, ListedMember member)
    {
        var (files, node, id) = (new MemberFiles(session), member.Node, member.Id);
        if (files.Read(node) is not { } list) return ExitCodes.Usage;
        files.Write(node, list with { Members = [.. list.Members.Where(other => other.Id != id)] });
        if (Directory.Exists(files.HomeOf(id))) Directory.Delete(files.HomeOf(id), recursive: true);
        session.Output.WriteLine(
            $"{node.Id} no longer uses {id}. If {node.Id} runs elsewhere, copy {files.ListOf(node)} beside its node.yaml. " +
            $"Now stop {id} permanently.");
        return ExitCodes.Ok;
    }
}
