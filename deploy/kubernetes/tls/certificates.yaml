# The site's own certificate authority, and one certificate for its services. It is valid for years, because processes
# read it only at their start.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: authority
spec:
  isCA: true
  commonName: Broadsheet services
  secretName: authority-certificate
  duration: 87600h
  privateKey: { algorithm: ECDSA, size: 256 }
  issuerRef: { name: self-signed, kind: Issuer }
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: authority
spec:
  ca: { secretName: authority-certificate }
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: services
spec:
  secretName: services-certificate
  duration: 43800h
  # kustomization.yaml fills this list.
  dnsNames: []
  privateKey: { algorithm: ECDSA, size: 256 }
  issuerRef: { name: authority, kind: Issuer }
