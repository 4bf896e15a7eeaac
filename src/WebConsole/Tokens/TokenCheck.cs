using Massif.Client;
using Massif.Contracts;

namespace Massif.WebConsole.Tokens;

/// <summary>Reads a list of tokens that the cores confirmed after a request had arrived.</summary>
/// <remarks>Waiting requests share the next lookup, so strangers cannot cause more than one at a time.</remarks>
internal sealed class TokenCheck(VotingClient client) : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private TokensResponse _newest = new([], 0);
    private long _lookups;
    private bool _isConfirmed;

    public void Dispose() => _turn.Dispose();

    /// <summary>Returns the tokens. While too few cores respond, these are the ones that they confirmed last.</summary>
    public async Task<(IReadOnlyList<QueryToken> Tokens, bool IsConfirmed)> ReadAsync(CancellationToken cancel)
    {
        var begunBefore = Interlocked.Read(ref _lookups);
        await _turn.WaitAsync(cancel);
        try
        {
            if (_lookups == begunBefore)
            {
                Interlocked.Increment(ref _lookups);
                _isConfirmed = false;
                var list = await client.QueryAsync(TokenApi.Get, Empty.Value, CancellationToken.None); // Others wait for it too.
                if (list?.Version > _newest.Version) _newest = list; // A lagging core and a faulty one can agree on an old list.
                _isConfirmed = list is not null;
            }

            return (_newest.Tokens, _isConfirmed);
        }
        finally
        {
            _turn.Release();
        }
    }
}
