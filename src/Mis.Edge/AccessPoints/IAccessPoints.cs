namespace Massif.Mis.Edge.AccessPoints;

/// <summary>The access points of an edge, which parse messages beside the host (MASSIF architecture section 4.1.1).</summary>
public interface IAccessPoints
{
    /// <summary>Gets how many messages make a bundle full: 1 to <see cref="MessageBundle.MessagesMax"/>.</summary>
    int BundleMessages { get; }

    /// <summary>Gets whether the host should wait for them, instead of parsing what they have not read yet.</summary>
    bool AreAwaited { get; }

    /// <summary>Gives a bundle to an access point, without waiting. The host does not depend on when it is read, or whether.</summary>
    void Offer(MessageBundle bundle);

    /// <summary>Waits until an offered bundle is read, for a limited time.</summary>
    void Await(MessageBundle bundle);

    /// <summary>Lets a worker run the probes on the bundles that wait for them. The host copes if it never does.</summary>
    void OfferProbes(BundleProbes probes);

    /// <summary>Waits until the probes are done with a bundle, for a limited time.</summary>
    void AwaitProbes(MessageBundle bundle);
}
