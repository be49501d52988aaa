# ../hosts fills in the host name. cert-manager creates the certificate; you can also put your own into the secret.
# Without ingressClassName the cluster's default class applies. ../example names one.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: gateway
  annotations:
    cert-manager.io/cluster-issuer: letsencrypt
    # Traefik has no limit on request bodies. The default of ingress-nginx, 1 MB, would reject pictures and restores.
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    # With buffering, it would write a body of any size to its disk before the gateway could reject it.
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
spec:
  tls:
    - secretName: gateway-certificate
      hosts: [name]
  rules:
    - host: name
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: gateway, port: { name: http } } }
