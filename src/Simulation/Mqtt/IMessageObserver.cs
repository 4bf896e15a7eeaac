namespace Massif.Simulation.Mqtt;

/// <summary>Learns what simulated clients publish and receive.</summary>
internal interface IMessageObserver
{
    void OnPublished(Publication message);

    void OnAcknowledged(Publication message);

    void OnReceived(string subscriber, ReceivedMessage next);

    /// <summary>A subscriber is told that it may lack crash-tolerant messages.</summary>
    void OnCrashGap(string subscriber);
}
