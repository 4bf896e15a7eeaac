namespace Massif.Reb.Protocol;

/// <summary>The claims that wait for a cut: one per claimant, in the order of arrival (T17).</summary>
/// <remarks>The host admits only the claimants of the domain description, which bounds it.</remarks>
internal sealed class ClaimQueue
{
    private readonly List<(string Claimant, OrderRequest Request)> _waiting = [];

    /// <summary>Gets the number of claims.</summary>
    public int Count => _waiting.Count;

    /// <summary>Gets the claim that has waited longest; null if there is none.</summary>
    public OrderRequest? First => _waiting is [var first, ..] ? first.Request : null;

    /// <summary>Adds a claim, or puts it in the place of the claimant's earlier one.</summary>
    public void Put(string claimant, OrderRequest request)
    {
        var place = _waiting.FindIndex(waiting => waiting.Claimant == claimant);
        if (place < 0) _waiting.Add((claimant, request));
        else _waiting[place] = (claimant, request);
    }

    /// <summary>Removes the request of a cut, if it is here.</summary>
    public void Remove(OrderRequest? decided) => _waiting.RemoveAll(waiting => waiting.Request.Digest == decided?.Digest);
}
