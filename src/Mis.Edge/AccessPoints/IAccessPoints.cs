namespace Massif.Mis.Edge.AccessPoints;

/// <summary>The access points of an edge, which parse messages beside the host (MASSIF architecture section 4.1.1).</summary>
public interface IAccessPoints
{
    /// <summary>Gets how many messages make a bundle full: 1 to <see cref="MessageBundle.MessagesMax"/>.</summary>
    int BundleMessages { get; }

    /// <summary>Gives a bundle to an access point, without waiting. The host does not depend on when it is read, or whether.</summary>
    void Offer(MessageBundle bundle);
}
