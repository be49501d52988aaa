using Broadsheet.Contracts;
using MongoDB.Bson.Serialization;
using MongoDB.Bson.Serialization.Serializers;

namespace Broadsheet.Stores;

/// <summary>Does for MongoDB what <see cref="SplitArticleConverter"/> does for JSON.</summary>
internal sealed class SplitArticleSerializer : SealedClassSerializerBase<Article>, IBsonDocumentSerializer
{
    private readonly BsonClassMapSerializer<Article> fields = new(BsonClassMap.LookupClassMap(typeof(Article)));

    public bool TryGetMemberSerializationInfo(string memberName, out BsonSerializationInfo serializationInfo) =>
        fields.TryGetMemberSerializationInfo(memberName, out serializationInfo);

    protected override Article DeserializeValue(BsonDeserializationContext context, BsonDeserializationArgs args) =>
        Paywall.Join(fields.Deserialize(context, args));

    protected override void SerializeValue(
        BsonSerializationContext context,
        BsonSerializationArgs args,
        Article value
    ) => fields.Serialize(context, args, Paywall.Split(value));
}
