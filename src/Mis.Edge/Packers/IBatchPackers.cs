namespace Massif.Mis.Edge.Packers;

/// <summary>The workers that compress the closed batches of an edge.</summary>
public interface IBatchPackers
{
    /// <summary>Gets the number of events from which a batch is worth giving to a worker.</summary>
    int EventsMin { get; }

    /// <summary>Gives a job to a worker, without waiting. The host gets a turn if and when it is done.</summary>
    void Offer(PackJob job);

    /// <summary>Waits for an offered job, for a limited time.</summary>
    void Await(PackJob job);
}
