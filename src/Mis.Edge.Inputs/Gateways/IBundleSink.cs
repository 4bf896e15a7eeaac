namespace Massif.Mis.Edge.Inputs.Gateways;

/// <summary>Receives bundles of published messages.</summary>
internal interface IBundleSink
{
    /// <summary>The maximum number of bundles that wait for the host.</summary>
    const int QueuedMax = 8;

    /// <summary>Waits for room, passes on a bundle, and returns a task that completes when it is durable.</summary>
    /// <param name="input">The number of the input.</param>
    /// <param name="bundle">A valid bundle in an array of the shared pool, to which the sink returns it.</param>
    /// <param name="isResent">Whether it may have reached an edge before.</param>
    /// <param name="cancel">Ends the wait for room.</param>
    ValueTask<Task> PublishAsync(int input, ArraySegment<byte> bundle, bool isResent, CancellationToken cancel);
}
