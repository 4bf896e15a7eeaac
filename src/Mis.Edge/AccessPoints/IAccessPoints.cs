namespace Massif.Mis.Edge.AccessPoints;

/// <summary>The access points of an edge, which parse messages while the host does other work (MASSIF architecture section 4.1.1).</summary>
public interface IAccessPoints
{
    /// <summary>Gets how many messages make a block full: 1 to <see cref="MessageBlock.MessagesMax"/>.</summary>
    int BlockMessages { get; }

    /// <summary>Gives a block to an access point, without waiting. The host does not depend on when it is read, or whether.</summary>
    void Offer(MessageBlock block);
}
