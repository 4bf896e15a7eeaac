using System.Text;
using Massif.Broker.Packets;
using Massif.Broker.Sessions;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Broker.Clients;

/// <summary>The life of one MQTT connection: CONNECT, the dispatch of later packets, timeouts, and its end.</summary>
internal sealed class Connection(BrokerContext context, ConnectionTable table, IClientLink link) : ISessionOwner
{
    private const int ConnectTimeoutMs = 10_000, PacketsPerTurn = 2_048;

    private readonly ClientWire _wire = new(context, link);
    private MqttConnectPacket? _connect;
    private Credentials? _credentials;
    private SessionRequest? _retry; // Until the CONNECT times out, because the links to the cores may just be starting.
    private Accepted? _accepted;
    private Instant _heardAt = context.Now, _throttledUntil = context.Now;
    private bool? _wantsProperties;
    private bool _isReceiving, _isClosed, _hasEnded, _waitsForCores;

    public IClientLink Link => link;

    /// <summary>Gets or sets whether it is among those that <see cref="Advance"/> is due for.</summary>
    public bool IsReady { get; set; }

    /// <summary>Gets the quota of its client; null until it is accepted.</summary>
    public ClientQuota? Quota => _accepted?.Quota;

    public bool WaitsForEdge => _accepted?.Publisher.IsPending == true;

    public bool IsSubscribed => _accepted?.Session.Subscriptions.All.Count > 0;

    /// <summary>Gets the sender of its messages; null while it must send none.</summary>
    public Delivery? Delivery => _waitsForCores ? null : _accepted?.Delivery;

    private bool MayRead => !_isClosed && !_waitsForCores && context.Now >= _throttledUntil && _wire.WaitingBytes < ClientWire.BytesMax
        && (_accepted is null ? _connect is null : !_accepted.Publisher.IsPaused);

    private string? Exclusion =>
        _accepted?.Session.Subscriptions is { } set ? set.Shared.Select(set.ExclusionFrom).FirstOrDefault(text => text is not null) : null;

    public void OnReceived(ReadOnlySpan<byte> bytes)
    {
        _isReceiving = false;
        _wire.Codec.Append(bytes);
    }

    public void OnSent() => _wire.OnSent();

    /// <summary>The client has closed the connection. What it sent before is still processed.</summary>
    public void OnEnded() => (_hasEnded, _isReceiving) = (true, false);

    /// <summary>Processes packets and writes what is due. Returns whether there is more to do at once.</summary>
    public bool Advance()
    {
        Read();
        table.Outbox.FlushDirect();
        if (!_isClosed && _connect is not null && _credentials is null && table.IsServing) Authenticate(_connect);
        if (!_isClosed && _accepted?.Publisher.Acknowledge(_accepted.Session) is { } fatal) Disconnect(fatal);
        if (_isClosed) return false;
        var hasMore = Delivery is { } delivery && (table.Groups.Advance(_accepted!.Session) | delivery.Advance());
        if (_wire.IsHeld && !_waitsForCores) RespondWhenSaved(() => _wire.SendHeld(_accepted!.Session.LastSave));
        _wire.Flush();
        return hasMore || (MayRead && !_isReceiving);
    }

    /// <summary>Checks the timeouts. Call it once a second.</summary>
    public void Tick()
    {
        _wire.Trim();
        if (MayRead && !_isReceiving) table.Wake(this);
        var stalled = context.Now.PlusMilliseconds(-(long)context.Parts.Limits.StallTimeout.TotalMilliseconds);
        if (_accepted is null)
        {
            if (context.Now > _heardAt.PlusMilliseconds(ConnectTimeoutMs))
                Disconnect(_connect is null ? Reason.Timeout : Reason.Unavailable);
            else if (_retry is not null) ReadSession(_connect!, _retry);
        }
        else if (_wire.WritingSince < stalled || (_isReceiving && _accepted.Delivery.WaitingSince < stalled))
        {
            Disconnect(Reason.Stalled);
        }
        else if (_accepted.Publisher.IsPaused && _heardAt < stalled)
        {
            Disconnect(Reason.Busy);
        }
        else if (_isReceiving && _connect!.KeepAlivePeriod > 0 && context.Now > _heardAt.PlusMilliseconds(_connect.KeepAlivePeriod * 1500L))
        {
            Disconnect(Reason.Timeout);
        }
    }

    public void OnTable()
    {
        var isValid = _accepted is null || _credentials!.Authenticate(context.Table) == _accepted.Session.Client;
        if (!isValid) _connect!.WillFlag = false;
        if (!isValid || Exclusion is not null) Disconnect(isValid ? Reason.Revoked.Because(Exclusion!) : Reason.Revoked);
    }

    public void Disconnect(Reason reason)
    {
        if (_isClosed) return;
        if (_accepted is null) _wire.WriteConnectError(reason);
        else _wire.WriteDisconnect(reason);
        Close(withWill: reason != Reason.ShuttingDown && reason != Reason.Moved);
    }

    private static MqttPublishPacket WillOf(MqttConnectPacket connect) => new()
    {
        Topic = connect.WillTopic,
        PayloadSegment = connect.WillMessage,
        QualityOfServiceLevel = connect.WillQoS,
        Retain = connect.WillRetain,
        ContentType = connect.WillContentType,
        CorrelationData = connect.WillCorrelationData,
        MessageExpiryInterval = connect.WillMessageExpiryInterval,
        PayloadFormatIndicator = connect.WillPayloadFormatIndicator,
        ResponseTopic = connect.WillResponseTopic,
        UserProperties = connect.WillUserProperties,
    };

    private void Read()
    {
        for (var left = PacketsPerTurn; left > 0 && !_isReceiving && MayRead; left--)
        {
            var packet = _wire.Codec.Read(out var error);
            if (packet is not null || _accepted is not null) _heardAt = context.Now;
            if (packet is MqttSubscribePacket) left = 0; // It can be costly.
            if (packet is not null) Dispatch(packet);
            else if (error is not null) Disconnect(error);
            else if (_hasEnded) Close(withWill: true);
            else Receive();
        }
    }

    private void Receive()
    {
        _isReceiving = true;
        link.Receive();
    }

    private void Dispatch(MqttPacket packet)
    {
        switch (packet)
        {
            case MqttPublishPacket publish:
                _accepted!.Publisher.OnPublish(publish, _accepted.Session);
                _throttledUntil = _accepted.Quota.Spend(context.Now);
                if (_throttledUntil > context.Now) context.Parts.Counters.Of("massif_mqtt_throttled_total").Add();
                break;
            case MqttPubRecPacket { ReasonCode: < MqttPubRecReasonCode.UnspecifiedError }:
            case MqttPubAckPacket ack when _accepted!.Delivery.ResentQos2.Contains(ack.PacketIdentifier):
                _accepted!.Delivery.Release(((MqttPacketWithIdentifier)packet).PacketIdentifier);
                break;
            case MqttPubAckPacket or MqttPubRecPacket or MqttPubCompPacket:
                _accepted!.Delivery.OnAcknowledged(((MqttPacketWithIdentifier)packet).PacketIdentifier);
                break;
            case MqttPingReqPacket: _wire.Write(MqttPingRespPacket.Instance); break;
            case MqttConnectPacket connect: _connect = connect; break;
            case MqttSubscribePacket subscribe when subscribe.TopicFilters.Exists(one => one.NoLocal && SubscriptionRequests.IsShared(one)):
                Disconnect(Reason.ProtocolError.Because("a shared subscription cannot have No Local"));
                break;
            case MqttSubscribePacket subscribe:
                if (_connect!.TryPrivate) subscribe.TopicFilters.ForEach(one => one.NoLocal = one.RetainAsPublished = true); // A bridge.
                RespondWhenSaved(_accepted!.Requests.Subscribe(subscribe));
                break;
            case MqttPubRelPacket release:
                _accepted!.Session.Unreleased.Remove(release.PacketIdentifier);
                _wire.Write(new MqttPubCompPacket { PacketIdentifier = release.PacketIdentifier });
                break;
            case MqttUnsubscribePacket unsubscribe: RespondWhenSaved(_accepted!.Requests.Unsubscribe(unsubscribe)); break;
            case MqttDisconnectPacket { SessionExpiryInterval: > 0 } when _accepted!.Session.ExpirySeconds == 0:
                Disconnect(Reason.ProtocolError);
                break;
            case MqttDisconnectPacket { SessionExpiryInterval: var expiry } disconnect:
                if (expiry > 0 || _wire.Codec.EndsSession) _accepted!.Session.ExpirySeconds = Math.Min(expiry, Session.ExpirySecondsMax);
                Close(withWill: disconnect.ReasonCode != MqttDisconnectReasonCode.NormalDisconnection);
                break;
            default: throw new InvariantViolationException($"No rule for {packet.GetType().Name}.");
        }
    }

    private void RespondWhenSaved(Action respond)
    {
        _waitsForCores = true;
        table.Sessions.Save(_accepted!.Session, () => Resume(respond));
    }

    private void Resume(Action next)
    {
        _waitsForCores = false;
        if (!_isClosed) next();
        table.Wake(this);
    }

    private void Authenticate(MqttConnectPacket connect)
    {
        _credentials = Credentials.Of(connect.Username, connect.Password, link.CertificateKeySha256);
        var choice = connect.UserProperties?.Find(one => one.Name == "massif-properties")?.ReadValueAsString();
        _wantsProperties = choice switch { "on" or "true" => true, "off" or "false" => false, _ => null };
        (_wire.WantsReasons, connect.Password, connect.UserProperties) = (connect.RequestProblemInformation, null, null);
        if (connect.MaximumPacketSize > 0) _wire.PacketBytesMax = connect.MaximumPacketSize;
        var (client, id) = (_credentials.Authenticate(context.Table), connect.ClientId);
        _wire.Name = client ?? context.Table.FindClient(connect.Username ?? "")?.Name ?? "an unknown client";
        var rejection = connect.AuthenticationMethod is not null ? Reason.BadMethod
            : connect.AuthenticationData is not null ? Reason.ProtocolError.Because("there is authentication data without a method")
            : choice is not null && _wantsProperties is null ? Reason.BadProperties.Because("massif-properties must be on or off")
            : client is null ? Reason.BadCredentials
            : Encoding.UTF8.GetByteCount(id) > PublishedMessage.NameBytesMax || !MqttText.IsValid(id) ? Reason.BadClientId
            : null;
        if (rejection is not null)
        {
            Disconnect(rejection);
            return;
        }

        var expiry = _wire.Codec.IsVersion5 ? connect.SessionExpiryInterval : connect.CleanSession ? 0 : uint.MaxValue;
        var request = new SessionRequest(client!, id, connect.CleanSession, Math.Min(expiry, Session.ExpirySecondsMax));
        if (id.Length == 0) Accept(connect, request with { ClientId = table.NewClientId() }, isRead: true, null);
        else ReadSession(connect, request);
    }

    private void ReadSession(MqttConnectPacket connect, SessionRequest request)
    {
        (_waitsForCores, _retry) = (true, null);
        context.Parts.Registers.Read(
            Session.KeyOf(request.Client, request.ClientId),
            (outcome, value) => Resume(() => Accept(connect, request, outcome == RegisterOutcome.Done, value)));
    }

    private void Accept(MqttConnectPacket connect, SessionRequest request, bool isRead, RegisterValue? register)
    {
        var publisher = new Publisher(context, table.Outbox, _wire, request.Client, request.ClientId);
        var (quota, limits) = (table.QuotaOf(request.Client), context.Parts.Limits);
        var isAdded = table.Sessions.Find(Session.KeyOf(request.Client, request.ClientId))?.Owner is null;
        var surplus = isAdded && table.IsFull ? table.FindSurplus(quota) : null;
        var rejection = _credentials!.Authenticate(context.Table) != request.Client ? Reason.Revoked
            : isAdded && table.IsFull && surplus is null ? Reason.Quota.Because("the gateway has reached mqtt.max_connections")
            : isAdded && quota.Connections >= quota.Options.ConnectionsMax ? Reason.Quota.Because("this client has too many connections")
            : (connect.WillFlag ? publisher.CheckWill(WillOf(connect)) : null) ?? table.Sessions.Check(request, isRead);
        if (rejection is not null)
        {
            if (rejection == Reason.Unavailable) _retry = request;
            else Disconnect(rejection);
            return;
        }

        surplus?.Disconnect(Reason.Quota.Because("the gateway has reached mqtt.max_connections, and this client has most of them"));
        var session = table.Sessions.Open(request, isRead, register, this, out var isResumed);
        var window = connect.ReceiveMaximum == 0 ? ushort.MaxValue : connect.ReceiveMaximum;
        var delivery = new Delivery(context, table.Store, _wire, session, window)
        {
            AddsProperties = _wantsProperties ?? quota.Options.AddsProperties,
            MergesOverlaps = quota.Options.MergesOverlaps,
            AliasesMax = Math.Min(connect.TopicAliasMaximum, Publisher.AliasesMax),
        };
        (_accepted, _throttledUntil) = (new(session, publisher, delivery, new(context, table, _wire, session), quota), quota.PaidAt);
        table.OnAccepted(this);
        if (Exclusion is { } exclusion) context.Log($"a shared subscription is suspended: {exclusion}");
        quota.Connections++;
        table.Groups.IsStale |= session.Subscriptions.Shared.Length > 0;
        _wire.WantsReasons &= delivery.AddsProperties;
        _wire.IsHeld = session.InFlight.HasQos2 || session.Unreleased.Count > 0;
        var bytesMax = context.Parts.Domain.Has(Feature.ExtendedMqtt) ? PublishedMessage.PayloadBytesMax : EventDraft.RawBytesMax;
        _wire.Codec.PacketBytesMax = Math.Min(limits.PacketBytesMax, bytesMax);
        var (keepAlive, longest) = (connect.KeepAlivePeriod, (ushort)limits.KeepAliveMax.TotalSeconds);
        if (_wire.Codec.IsVersion5 && longest > 0 && (keepAlive == 0 || keepAlive > longest)) connect.KeepAlivePeriod = longest;
        var fits = _wire.Write(new MqttConnAckPacket
        {
            IsSessionPresent = isResumed,
            AssignedClientIdentifier = connect.ClientId.Length == 0 ? request.ClientId : null,
            SessionExpiryInterval = connect.SessionExpiryInterval == request.ExpirySeconds ? 0 : request.ExpirySeconds,
            ReceiveMaximum = Publisher.ReceiveMaximum,
            MaximumPacketSize = (uint)_wire.Codec.PacketBytesMax,
            MaximumQoS = MqttQualityOfServiceLevel.ExactlyOnce,
            TopicAliasMaximum = Publisher.AliasesMax,
            ServerKeepAlive = connect.KeepAlivePeriod == keepAlive ? default : longest,
            RetainAvailable = context.Retained.IsAvailable,
            SharedSubscriptionAvailable = _accepted.Requests.HasGroups,
            SubscriptionIdentifiersAvailable = _accepted.Requests.HasOptions,
            WildcardSubscriptionAvailable = true,
        });
        if (fits) return;
        _wire.WriteConnectError(Reason.TooLarge.Because("CONNACK exceeds the client's Maximum Packet Size"));
        Close(withWill: false);
    }

    private void Close(bool withWill)
    {
        _isClosed = true;
        _wire.Close();
        table.Remove(this, wasAccepted: _accepted is not null);
        if (_accepted is not var (session, publisher, delivery, _, quota)) return;
        quota.Connections--;
        delivery.Close();
        table.Groups.IsStale |= session.Subscriptions.Shared.Length > 0;
        if (withWill && _connect!.WillFlag)
        {
            var will = WillOf(_connect);
            session.Will = (context.Now.PlusMilliseconds(_connect.WillDelayInterval * 1000L), () => publisher.PublishWill(will));
            if (_connect.WillDelayInterval == 0) session.PublishWill();
        }

        table.Sessions.Detach(session);
    }

    private sealed record Accepted(
        Session Session, Publisher Publisher, Delivery Delivery, SubscriptionRequests Requests, ClientQuota Quota);
}
