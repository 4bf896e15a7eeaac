using Massif.Query.Results;

namespace Massif.Archive.Search;

/// <summary>Lets a search share processors and memory with others. The methods affect only the thread that started the search.</summary>
public interface ISearchTurn
{
    /// <summary>The size of intermediate results above which a search calls <see cref="ReserveMemory"/>.</summary>
    const int SmallBytes = PartialResult.SmallBytes;

    /// <summary>Gets whether no other search is in progress, so that this one may use further threads.</summary>
    bool IsAlone { get; }

    /// <summary>Blocks while it is the turn of other searches. Cheap enough to call every few events.</summary>
    /// <exception cref="OperationCanceledException">The search was canceled.</exception>
    void Yield();

    /// <summary>Gives up the turn until the next <see cref="Yield"/>, before a wait or a call that cannot yield.</summary>
    void Release();

    /// <summary>Blocks until the search may use a large amount of memory, which it then may until it ends.</summary>
    /// <exception cref="OperationCanceledException">The search was canceled.</exception>
    void ReserveMemory();
}
